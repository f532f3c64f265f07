# Settings of the Holdfast node. Each flag of "holdfast node --help" is a key here, without its leading dashes.
# After a change, run "holdfast service check" and restart the service.

# The address on which the node listens for other nodes and for desktops.
listen: ":7420"
# The address at which they reach it. Without it, the node announces this computer's IP addresses.
#advertise: node1.example.org:7420
# The public URL of the gateway (see below), through which laptops sync where that address is blocked.
#gateway-url: https://sync.example.org

# The next two groups apply only while the data folder is empty. Use one of them.

# On the first node, create the cluster, once. Afterwards, "holdfast service secrets" shows the recovery key.
#bootstrap: true
#cluster: General hospital
#site: GEN

# On each further node, join with the output of "holdfast invite --role node".
#join: HF1-...

# The gateway serves the portal, the API and monitoring. The PEM file holds the certificate and its key.
#gateway: ":7421"
#gateway-certificate: /etc/holdfast/gateway.pem
# Instead of that file, obtain a certificate from Let's Encrypt and accept its terms. Port 443 of the name must lead to the gateway.
#acme-domain: desk.example.org
#acme-agree-terms: true
