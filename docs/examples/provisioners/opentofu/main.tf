# One machine and one running server for each of Convoy's orders.
#
# This module uses no provider: terraform_data stands in for the machine, which must exist already, and the shell example
# configures it. To create machines, replace terraform_data.machine with your provider's instance resource. The order has the
# address, and its placement has the region, the rack and the machine type.

terraform {
  required_version = ">= 1.6"

  # `run` gives each node its own state file, so that the jobs of several nodes do not wait for one lock.
  backend "local" {}
}

variable "nodes" {
  description = "Convoy's orders by node name, as in the convoy.auto.tfvars.json that `convoy orders --write` writes."
  type        = any
}

resource "terraform_data" "machine" {
  for_each = var.nodes

  input = {
    address   = each.value.address
    software  = each.value.software
    placement = each.value.placement
  }

  provisioner "local-exec" {
    when        = destroy
    working_dir = path.module
    command     = "printf %s \"$ORDER\" | ../shell/run retire"
    environment = { ORDER = jsonencode(self.input) }
  }
}

# The order travels in a variable, so no shell reads it. The state holds secret references, never secrets.
resource "terraform_data" "server" {
  for_each = var.nodes

  triggers_replace = [terraform_data.machine[each.key].id, sha256(jsonencode(each.value.files))]

  provisioner "local-exec" {
    working_dir = path.module
    command     = "printf %s \"$ORDER\" | ../shell/run provide"
    environment = { ORDER = jsonencode(each.value) }
  }
}

output "addresses" {
  description = "The address of each node."
  value       = { for name, machine in terraform_data.machine : name => machine.input.address }
}
