// The certificates of one end, reloaded from their files at run time. The files are checked when a connection starts, at most once per
// interval, so no background task is needed. Files that are unreadable, or inconsistent because they are being replaced, are reported and
// retried later; the previous certificates stay in use until then.

using System.Net.Security;
using System.Security.Cryptography;
using Microsoft.Extensions.Logging;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Time;

namespace SimGraph.Runtime.Production.Tls;

/// <summary>Provides the current TLS identity for new connections. Thread-safe.</summary>
internal sealed class TlsCertificates
{
    // A certificate is a few kilobytes; a path to some other file must not exhaust memory.
    private const long FileBytesMax = 4 * 1024 * 1024;
    private const string ClientPurpose = "1.3.6.1.5.5.7.3.2";

    private readonly TlsOptions _options;
    private readonly TimeProvider _clock;
    private readonly ILogger _logger;
    private readonly AsyncLock _turn = new();
    private (string Certificate, string Key, string Authority) _texts;
    private TlsIdentity _identity;
    private TimeSpan _checkedAt;

    private TlsCertificates(
        TlsOptions options, TimeProvider clock, ILogger logger, (string Certificate, string Key, string Authority) texts)
    {
        _options = options;
        _clock = clock;
        _logger = logger;
        _texts = texts;
        _identity = Parse(texts);
        _checkedAt = clock.Elapsed();
    }

    /// <summary>Reads the files for the first time.</summary>
    /// <exception cref="IOException">A file cannot be read.</exception>
    /// <exception cref="UnauthorizedAccessException">Access to a file is denied.</exception>
    /// <exception cref="CryptographicException">The files have invalid content or do not match each other.</exception>
    public static async Task<TlsCertificates> OpenAsync(
        TlsOptions options, TimeProvider clock, ILogger logger, CancellationToken cancellationToken) =>
        new(options, clock, logger, await ReadAsync(options, cancellationToken));

    /// <summary>Returns the identity in the files as of at most one interval ago.</summary>
    public async Task<TlsIdentity> CurrentAsync(CancellationToken cancellationToken)
    {
        using AsyncLock.Holder turn = await _turn.EnterAsync(cancellationToken);
        TimeSpan now = _clock.Elapsed();
        if (now - _checkedAt >= _options.ReloadInterval)
        {
            _checkedAt = now;
            await ReloadAsync(cancellationToken);
        }

        return _identity;
    }

    /// <summary>
    /// Returns the options for the accepting end, which presents its certificate and requires one from a trusted authority.
    /// </summary>
    public async Task<SslServerAuthenticationOptions> ServerOptionsAsync(CancellationToken cancellationToken)
    {
        TlsIdentity identity = await CurrentAsync(cancellationToken);
        return new SslServerAuthenticationOptions
        {
            ServerCertificateContext = identity.Context,
            ClientCertificateRequired = true,
            CertificateChainPolicy = identity.CreatePolicy(ClientPurpose),
            AllowRenegotiation = false,
            AllowTlsResume = false,
        };
    }

    private static async Task<(string Certificate, string Key, string Authority)> ReadAsync(
        TlsOptions options, CancellationToken cancellationToken) => (
        await ReadAsync(options.CertificatePath, cancellationToken),
        await ReadAsync(options.KeyPath, cancellationToken),
        await ReadAsync(options.AuthorityPath, cancellationToken));

    private static async Task<string> ReadAsync(string path, CancellationToken cancellationToken)
    {
        long length = new FileInfo(path).Length;
        return length <= FileBytesMax
            ? await File.ReadAllTextAsync(path, cancellationToken)
            : throw new IOException($"'{path}' has {length} bytes: it is not a PEM certificate file");
    }

    private TlsIdentity Parse((string Certificate, string Key, string Authority) texts)
    {
        try
        {
            return TlsIdentity.Parse(texts.Certificate, texts.Key, texts.Authority);
        }
        catch (Exception exception) when (exception is CryptographicException or ArgumentException)
        {
            throw new CryptographicException(
                $"TLS: '{_options.CertificatePath}', '{_options.KeyPath}' and '{_options.AuthorityPath}' are not a certificate, its key "
                    + $"and authorities: {exception.Message}", exception);
        }
    }

    private async Task ReloadAsync(CancellationToken cancellationToken)
    {
        try
        {
            (string Certificate, string Key, string Authority) texts = await ReadAsync(_options, cancellationToken);
            if (texts == _texts)
            {
                return;
            }

            _identity = Parse(texts);
            _texts = texts;
            TlsLog.Reloaded(_logger, _options.CertificatePath, _identity.Subject, _identity.Expires);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or CryptographicException)
        {
            TlsLog.NotReloaded(_logger, _options.CertificatePath, exception.Message);
        }
    }
}
