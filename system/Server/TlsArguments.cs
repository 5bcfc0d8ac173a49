using System.CommandLine;
using Microsoft.Extensions.Logging;
using SimGraph.Runtime.Network;
using SimGraph.Runtime.Production;
using SimGraph.Runtime.Production.Tls;

namespace SimGraph.Server;

/// <summary>The command-line options that enable TLS. Either all or none must be given.</summary>
internal sealed class TlsArguments
{
    private readonly Option<string?> _certificate = new("--tls-certificate")
    {
        Description = "PEM file with the certificate of this process, valid for servers and clients; turns TLS on. Changes are read "
            + "while it runs.",
    };

    private readonly Option<string?> _key = new("--tls-key") { Description = "PEM file with the certificate's private key." };
    private readonly Option<string?> _authority = new("--tls-authority")
    {
        Description = "PEM file with the trusted authorities. Connections without a certificate of one of them are refused.",
    };

    public void AddTo(Command command)
    {
        command.Options.Add(_certificate);
        command.Options.Add(_key);
        command.Options.Add(_authority);
    }

    /// <summary>Reads the options; returns null if TLS is disabled.</summary>
    /// <exception cref="FormatException">Only some of the options are given.</exception>
    public TlsOptions? Read(ParseResult parsed)
    {
        string?[] given = [parsed.GetValue(_certificate), parsed.GetValue(_key), parsed.GetValue(_authority)];
        if (Array.TrueForAll(given, static path => path is null))
        {
            return null;
        }

        var options = new TlsOptions
        {
            CertificatePath = given[0] ?? string.Empty,
            KeyPath = given[1] ?? string.Empty,
            AuthorityPath = given[2] ?? string.Empty,
        };
        return Array.TrueForAll(given, static path => !string.IsNullOrEmpty(path))
            ? options
            : throw new FormatException("--tls-certificate, --tls-key and --tls-authority go together: give all of them, or none");
    }

    /// <summary>Creates the network, with TLS if options are given.</summary>
    public static async Task<INetwork> OpenAsync(TlsOptions? options, ILoggerFactory logging, CancellationToken cancellationToken)
    {
        var sockets = new SocketNetwork();
        return options is null ? sockets : await TlsNetwork.OpenAsync(sockets, options, TimeProvider.System, logging, cancellationToken);
    }
}
