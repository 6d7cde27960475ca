# Installs, starts, stops or wipes the nodes whose orders are in the host variable convoy_order.
# It also takes the inventory that `convoy orders --write DIR` writes:
#   ansible-playbook -i DIR/ansible-inventory.json --limit NODE -e verb=provide playbook.yml
- name: Carry out Convoy's orders
  hosts: all
  gather_facts: false
  vars_files: [site.yml]
  vars:
    ansible_pipelining: true
    service: "{{ services[convoy_order.software] }}"
    has_mark: "{{ 'mark' in convoy_order }}"
  tasks:
    - name: Refuse an unknown verb
      ansible.builtin.fail:
        msg: Pass -e verb=provide, verb=stop, verb=retire or verb=seeds.
      when: verb | default('') not in ['provide', 'stop', 'retire', 'seeds']

    - name: Provide the node
      when: verb == 'provide'
      block:
        # Ansible never evaluates the output of a command as a template, so files and secrets stay as they are.
        - name: Resolve the secret references
          ansible.builtin.command:
            argv: ["{{ playbook_dir }}/../resolve_secrets.py"]
            stdin: "{{ convoy_order | to_json }}"
          delegate_to: localhost
          vars:
            ansible_become: false
          register: resolved
          changed_when: false
          failed_when: false
          no_log: true

        - name: Report a secret that cannot be read
          ansible.builtin.fail:
            msg: "{{ resolved.stderr }}"
          when: resolved.rc != 0

        - name: Create the directories
          ansible.builtin.command:
            argv: "{{ ['install', '-d', '-o', service.owner, service.config_dir] + service.data_dirs }}"
          changed_when: false

        - name: Install the order's files
          ansible.builtin.copy:
            content: "{{ (resolved.stdout | from_json)[item] }}"
            dest: "{{ service.config_dir }}/{{ item }}"
            owner: "{{ service.owner }}"
            mode: "0600"
          loop: "{{ convoy_order.files | list }}"
          diff: false

        - name: Start the server
          ansible.builtin.command:
            argv: [sh, -ec, "{{ service.start }}"]
            chdir: "{{ service.config_dir }}"
          changed_when: true

    - name: Replace the seeds
      ansible.builtin.command:
        argv: [sh, -s, "{{ convoy_order.settings.seeds }}", "{{ service.config_dir }}/cassandra.yaml"]
        stdin: "{{ lookup('ansible.builtin.file', playbook_dir + '/../set-seeds.sh') }}"
      changed_when: true
      when: verb == 'seeds'

    - name: Check that site.yml names this node's data directories
      ansible.builtin.command:
        argv: "{{ ['ls', '-d'] + service.data_dirs }}"
      changed_when: false
      when: verb == 'retire'

    - name: Stop the server
      ansible.builtin.command:
        argv: [sh, -ec, "{{ service.stop }}"]
      changed_when: true
      when: verb == 'stop' or (verb == 'retire' and not has_mark)

    - name: Mark the data that is kept, or delete the marked data
      ansible.builtin.command:
        argv: "{{ ['sh', '-s', verb, convoy_order.mark] + service.data_dirs }}"
        stdin: "{{ lookup('ansible.builtin.file', playbook_dir + '/../kept-data.sh') }}"
      changed_when: true
      when: verb in ['stop', 'retire'] and has_mark

    # The directories themselves may be mount points.
    - name: Delete the data
      ansible.builtin.command:
        argv: "{{ ['find', '-H'] + service.data_dirs + ['-mindepth', '1', '-delete'] }}"
      changed_when: true
      when: verb == 'retire' and not has_mark
