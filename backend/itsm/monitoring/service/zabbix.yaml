zabbix_export:
  version: '6.0'
  media_types:
    - name: Holdfast
      type: WEBHOOK
      max_sessions: '0'
      attempts: '30'
      attempt_interval: 30s
      timeout: 15s
      description: |
        Creates and resolves incidents in Holdfast. It needs these global macros:
        {$HOLDFAST.URL}: the address of a gateway, or several separated by commas
        {$HOLDFAST.TOKEN}: the token of the alert source, as secret text
        {$ZABBIX.URL}: the address of Zabbix, for a link to the problem (optional)
      parameters:
        - name: alert_message
          value: '{ALERT.MESSAGE}'
        - name: alert_subject
          value: '{ALERT.SUBJECT}'
        - name: event_id
          value: '{EVENT.ID}'
        - name: event_nseverity
          value: '{EVENT.NSEVERITY}'
        - name: event_source
          value: '{EVENT.SOURCE}'
        - name: event_tags
          value: '{EVENT.TAGSJSON}'
        - name: event_update_status
          value: '{EVENT.UPDATE.STATUS}'
        - name: event_value
          value: '{EVENT.VALUE}'
        - name: holdfast_path
          value: 'INTAKE_PATH'
        - name: holdfast_token
          value: '{$HOLDFAST.TOKEN}'
        - name: holdfast_url
          value: '{$HOLDFAST.URL}'
        - name: host_name
          value: '{HOST.HOST}'
        - name: trigger_id
          value: '{TRIGGER.ID}'
        - name: zabbix_url
          value: '{$ZABBIX.URL}'
      script: |
        var params = JSON.parse(value);

        // Zabbix leaves a macro as it is if it has no value.
        function isSet(text) {
          return text && !/^\{.*\}$/.test(text);
        }
        function withoutSlash(address) {
          return address.trim().replace(/\/+$/, '');
        }

        if (!isSet(params.holdfast_url) || !isSet(params.holdfast_token)) {
          throw 'Set the global macros HOLDFAST.URL and HOLDFAST.TOKEN. In the Test dialog, fill in holdfast_url and holdfast_token.';
        }
        if (params.event_source === '1' || params.event_source === '2') {
          throw 'Holdfast does not accept discovery or autoregistration events, because they never recover.';
        }

        var body = {};
        Object.keys(params).forEach(function (name) {
          if (!/^(holdfast|zabbix)_/.test(name)) body[name] = params[name];
        });
        if (!isSet(params.event_id)) {
          body = { title: 'Test message from Zabbix', severity: 'info' };
        } else if (isSet(params.zabbix_url) && isSet(params.trigger_id)) {
          body.event_url = withoutSlash(params.zabbix_url) + '/tr_events.php?triggerid=' + params.trigger_id + '&eventid=' + params.event_id;
        }

        var request = new HttpRequest();
        request.addHeader('Content-Type: application/json');
        request.addHeader('Authorization: Bearer ' + params.holdfast_token.trim());
        var gateways = params.holdfast_url.split(',').map(function (address) {
          return withoutSlash(address.replace(params.holdfast_path, ''));
        });
        var failures = [];
        // A gateway that does not respond uses up the whole timeout, so each attempt starts at a random one.
        var first = Math.floor(Math.random() * gateways.length);
        for (var i = 0; i < gateways.length; i++) {
          var gateway = gateways[(first + i) % gateways.length];
          try {
            var response = request.post(gateway + params.holdfast_path, JSON.stringify(body));
            if (request.getStatus() === 200) return 'OK';
            failures.push(gateway + ' responded with ' + request.getStatus() + ': ' + String(response).slice(0, 300));
          } catch (error) {
            failures.push(gateway + ': ' + error);
          }
        }
        throw 'Holdfast did not accept the alert. ' + failures.join(' ');
      message_templates:
        - event_source: TRIGGERS
          operation_mode: PROBLEM
          subject: '{HOST.NAME}: {EVENT.NAME}'
          message: |
            {ITEM.NAME}: {ITEM.VALUE}

            {TRIGGER.DESCRIPTION}
        - event_source: TRIGGERS
          operation_mode: RECOVERY
          subject: '{HOST.NAME}: {EVENT.NAME}'
          message: |
            {ITEM.NAME}: {ITEM.VALUE}

            {TRIGGER.DESCRIPTION}
        - event_source: TRIGGERS
          operation_mode: UPDATE
          subject: '{HOST.NAME}: {EVENT.NAME}'
          message: |
            {ITEM.NAME}: {ITEM.VALUE}

            {TRIGGER.DESCRIPTION}
