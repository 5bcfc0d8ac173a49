// The mutual TLS handshake. In TLS 1.3 the client finishes before the server has checked its certificate, so a refusal would surface only
// as the failure of a later read. The server therefore sends one byte once it accepts, and the client waits for it, so both ends have
// accepted every connection that is returned. This also leaves no protocol data unread at close, which would turn the close into a reset.

using System.Globalization;
using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using SimGraph.Runtime.Network;

namespace SimGraph.Runtime.Production.Tls;

internal sealed class TlsHandshake(TlsCertificates certificates, TlsOptions options, TimeProvider clock)
{
    private const byte Ready = 1;
    private const string ServerPurpose = "1.3.6.1.5.5.7.3.1";

    // The reason for refusing the peer's certificate, which SslStream's exception does not give in full.
    private string? _refusal;

    /// <summary>Runs the client side. The connection is closed on any exception.</summary>
    /// <exception cref="NetworkException">One side refused the other, or the connection broke.</exception>
    public Task<TlsConnection> ConnectAsync(IConnection connection, string host, CancellationToken cancellationToken) => RunAsync(
        connection,
        async (stream, token) =>
        {
            TlsIdentity identity = await certificates.CurrentAsync(token);
            await stream.AuthenticateAsClientAsync(
                new SslClientAuthenticationOptions
                {
                    TargetHost = host,
                    ClientCertificateContext = identity.Context,
                    CertificateChainPolicy = identity.CreatePolicy(ServerPurpose),
                    RemoteCertificateValidationCallback = ValidateCertificate,
                    AllowRenegotiation = false,
                    AllowTlsResume = false,
                },
                token);
            await AwaitAcceptanceAsync(stream, token);
        },
        cancellationToken);

    /// <summary>Runs the server side. The connection is closed on any exception.</summary>
    /// <exception cref="NetworkException">One side refused the other, or the connection broke.</exception>
    public Task<TlsConnection> AcceptAsync(IConnection connection, CancellationToken cancellationToken) => RunAsync(
        connection,
        async (stream, token) =>
        {
            SslServerAuthenticationOptions server = await certificates.ServerOptionsAsync(token);
            server.RemoteCertificateValidationCallback = ValidateCertificate;
            await stream.AuthenticateAsServerAsync(server, token);
            await stream.WriteAsync(new byte[] { Ready }, token);
        },
        cancellationToken);

    private static async Task AwaitAcceptanceAsync(SslStream stream, CancellationToken cancellationToken)
    {
        const string Refusal = "the other side ended the connection instead of accepting it";
        byte[] answer = new byte[1];
        try
        {
            if (await stream.ReadAsync(answer, cancellationToken) != 1 || answer[0] != Ready)
            {
                throw new AuthenticationException(Refusal);
            }
        }
        catch (IOException alert) when (alert is not NetworkException && alert.InnerException is not NetworkException)
        {
            // SslStream reports the server's alert as a failure to decrypt.
            throw new AuthenticationException(Refusal, alert);
        }
    }

    private async Task<TlsConnection> RunAsync(
        IConnection connection, Func<SslStream, CancellationToken, Task> shake, CancellationToken cancellationToken)
    {
        var stream = new SslStream(new ConnectionStream(connection), leaveInnerStreamOpen: true);
        bool isDone = false;
        using var limit = new CancellationTokenSource(options.HandshakeLimit, clock);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(limit.Token, cancellationToken);
        try
        {
            await shake(stream, either.Token);
            isDone = true;
            return new TlsConnection(connection, stream);
        }
        catch (OperationCanceledException) when (limit.IsCancellationRequested && !cancellationToken.IsCancellationRequested)
        {
            throw new NetworkException(
                NetworkError.Unreachable,
                $"{connection.RemoteAddress} did not finish the TLS handshake within "
                    + $"{options.HandshakeLimit.TotalSeconds.ToString("0.###", CultureInfo.InvariantCulture)} s");
        }
        catch (Exception exception) when (exception is IOException or AuthenticationException or InvalidOperationException)
        {
            cancellationToken.ThrowIfCancellationRequested();
            throw Failed(connection.RemoteAddress, exception);
        }
        finally
        {
            if (!isDone)
            {
                // Close instead of aborting, because a reset would overtake the alert that gives the peer the reason.
                await stream.DisposeAsync();
                await connection.DisposeAsync();
            }
        }
    }

    private NetworkException Failed(NetworkAddress address, Exception exception)
    {
        if (_refusal is not null)
        {
            return new NetworkException(NetworkError.Untrusted, $"the certificate of {address} is refused: {_refusal}", exception);
        }

        return exception is AuthenticationException
            ? new NetworkException(NetworkError.Untrusted, $"no TLS with {address}: {Reason(exception)}; see its log, and check that "
                + "both sides use TLS and have certificates of an authority that the other trusts", exception)
            : new NetworkException(NetworkError.Reset, $"the TLS handshake with {address} broke off: {Reason(exception)}", exception);
    }

    private static string Reason(Exception exception)
    {
        Exception cause = exception;
        while (cause.InnerException is { } inner)
        {
            cause = inner;
        }

        return ReferenceEquals(cause, exception) ? exception.Message : $"{exception.Message} ({cause.Message})";
    }

    private bool ValidateCertificate(object sender, X509Certificate? certificate, X509Chain? chain, SslPolicyErrors errors)
    {
        if (errors == SslPolicyErrors.None)
        {
            return true;
        }

        var reasons = new List<string>();
        if (errors.HasFlag(SslPolicyErrors.RemoteCertificateNotAvailable))
        {
            reasons.Add("there is none");
        }

        if (errors.HasFlag(SslPolicyErrors.RemoteCertificateNameMismatch))
        {
            reasons.Add($"it does not name the host that was dialled");
        }

        if (errors.HasFlag(SslPolicyErrors.RemoteCertificateChainErrors))
        {
            reasons.AddRange(chain?.ChainStatus.Select(static status => status.StatusInformation.Trim()) ?? []);
        }

        _refusal = string.Join("; ", reasons.Distinct(StringComparer.Ordinal))
            + (certificate is null ? string.Empty : $" ({certificate.Subject})");
        return false;
    }
}
