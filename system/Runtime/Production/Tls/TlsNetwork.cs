// Wraps another network in mutual TLS. The layers above are unaffected, because they still see byte streams.
//
// Only the given authorities are trusted, not those of the system. Revocation is not looked up, because this network would then depend on
// another one. In TLS 1.3 the dialling side finishes before its certificate is checked, so the accepting side confirms with one byte. The
// accepting side also reads what TLS sends after a handshake, because unread bytes turn a close into a reset.

using System.Net.Security;
using Microsoft.Extensions.Logging;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Tasks;

namespace SimGraph.Runtime.Production.Tls;

/// <summary>
/// Encrypted connections on which each end presents a certificate from an authority that the other trusts. The connecting end also requires
/// the peer's certificate to name the dialled host. The files are reloaded at run time.
/// </summary>
public sealed class TlsNetwork : INetwork
{
    private readonly INetwork _inner;
    private readonly TlsOptions _options;
    private readonly TlsCertificates _certificates;
    private readonly TimeProvider _clock;
    private readonly ILogger _logger;

    private TlsNetwork(INetwork inner, TlsOptions options, TlsCertificates certificates, TimeProvider clock, ILogger logger)
    {
        _inner = inner;
        _options = options;
        _certificates = certificates;
        _clock = clock;
        _logger = logger;
    }

    /// <summary>Loads the certificates and creates the network.</summary>
    /// <param name="inner">The underlying network.</param>
    /// <param name="options">Validated here.</param>
    /// <param name="clock">Used for timeouts and the reload interval.</param>
    /// <param name="logging">The logger factory.</param>
    /// <param name="cancellationToken">Cancels reading the files.</param>
    /// <exception cref="ArgumentException">An option is invalid.</exception>
    /// <exception cref="IOException">A file cannot be read.</exception>
    /// <exception cref="UnauthorizedAccessException">Access to a file is denied.</exception>
    /// <exception cref="System.Security.Cryptography.CryptographicException">
    /// The files have invalid content or do not match each other.
    /// </exception>
    public static async Task<TlsNetwork> OpenAsync(
        INetwork inner, TlsOptions options, TimeProvider clock, ILoggerFactory logging, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(inner);
        ArgumentNullException.ThrowIfNull(options);
        ArgumentNullException.ThrowIfNull(clock);
        ArgumentNullException.ThrowIfNull(logging);
        options.Validate();
        ILogger logger = logging.CreateLogger("SimGraph.Tls");
        return new TlsNetwork(inner, options, await TlsCertificates.OpenAsync(options, clock, logger, cancellationToken), clock, logger);
    }

    /// <inheritdoc/>
    public async ValueTask<IListener> ListenAsync(NetworkAddress address, CancellationToken cancellationToken)
    {
        IListener listener = await _inner.ListenAsync(address, cancellationToken);
        var scope = new TaskScope(new PoolTaskHost(_clock, _logger), $"tls-{listener.LocalAddress}");
        return new TlsListener(listener, CreateHandshake, _options.PendingConnectionsMax, scope, _clock, _logger);
    }

    /// <inheritdoc/>
    public async ValueTask<IConnection> ConnectAsync(NetworkAddress address, CancellationToken cancellationToken)
    {
        IConnection connection = await _inner.ConnectAsync(address, cancellationToken);
        return await CreateHandshake().ConnectAsync(connection, address.Host, cancellationToken);
    }

    /// <summary>
    /// Returns handshake options for a server of another protocol, with the current certificate and the same client certificate
    /// requirement. Call it again for each connection.
    /// </summary>
    public Task<SslServerAuthenticationOptions> ServerOptionsAsync(CancellationToken cancellationToken) =>
        _certificates.ServerOptionsAsync(cancellationToken);

    private TlsHandshake CreateHandshake() => new(_certificates, _options, _clock);
}
