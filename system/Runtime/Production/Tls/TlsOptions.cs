namespace SimGraph.Runtime.Production.Tls;

/// <summary>The certificate files and limits of one end. <see cref="Validate"/> checks them.</summary>
public sealed record TlsOptions
{
    /// <summary>
    /// The PEM file with this end's certificate, followed by any intermediate certificates. It must be valid for both server and client
    /// use, because members act as both.
    /// </summary>
    public required string CertificatePath { get; init; }

    /// <summary>The PEM file with the certificate's unencrypted private key.</summary>
    public required string KeyPath { get; init; }

    /// <summary>
    /// The PEM file with the trusted certificate authorities. Any peer with a certificate from one of them may connect; the system trust
    /// store is ignored.
    /// </summary>
    public required string AuthorityPath { get; init; }

    /// <summary>The handshake timeout. Default 5 s.</summary>
    public TimeSpan HandshakeLimit { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>
    /// The files are checked again at the first handshake after this interval; open connections are unaffected. Default 10 s.
    /// </summary>
    public TimeSpan ReloadInterval { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>
    /// Maximum connections per listener that are in a handshake or waiting to be accepted; more wait in the kernel. Default 256.
    /// </summary>
    public int PendingConnectionsMax { get; init; } = 256;

    /// <summary>Throws if an option is invalid.</summary>
    /// <exception cref="ArgumentException">The message names the invalid option.</exception>
    public void Validate()
    {
        Require(!string.IsNullOrEmpty(CertificatePath), "CertificatePath is empty");
        Require(!string.IsNullOrEmpty(KeyPath), "KeyPath is empty");
        Require(!string.IsNullOrEmpty(AuthorityPath), "AuthorityPath is empty");
        Require(HandshakeLimit > TimeSpan.Zero, "HandshakeLimit is not positive");
        Require(ReloadInterval >= TimeSpan.Zero, "ReloadInterval is negative");
        Require(PendingConnectionsMax >= 1, "PendingConnectionsMax is below 1");
    }

    private static void Require(bool condition, string message)
    {
        if (!condition)
        {
            throw new ArgumentException($"TLS options: {message}");
        }
    }
}
