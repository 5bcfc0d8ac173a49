using System.CommandLine;
using SimGraph.Runtime.Network;
using SimGraph.Server.Http;

namespace SimGraph.Server;

/// <summary>The command-line options for the HTTP port of a node or a read replica.</summary>
internal sealed class HttpArguments
{
    private readonly Option<string?> _http = new("--http")
    {
        Description = "Address on which this node serves HTTP: the graph in JSON, health, metrics, live tasks. With TLS, clients need "
            + "a certificate too. Usually port 8080.",
    };

    private readonly Option<string[]> _hosts = new("--http-host")
    {
        Description = "A name by which browsers reach this node's HTTP, such as that of a reverse proxy. Repeatable. Its own "
            + "addresses and names without a dot are always allowed; clients other than browsers may use any name. With TLS, every "
            + "name is allowed.",
    };

    private readonly Option<string?> _tokens = new("--http-tokens")
    {
        Description = "File with the tokens that clients need, one per line: OWNER ROLE HASH. The role is read, write or operate, and "
            + "the hash is SHA-256. The file is reloaded while the node runs. The members of a cluster also need the same secret in "
            + "FILE.key, which is created if it is missing.",
    };

    private readonly Option<bool> _audit = new("--audit")
    {
        Description = "Record each change and its client in the data folder's 'audit' directory before it is made; see /audit.",
    };

    private readonly Option<bool> _openNodePort = new("--open-node-port")
    {
        Description = "Accept members without the key and clients without a token on the node's own port. Only for the time in which "
            + "a running cluster is upgraded or gets its tokens: everyone who reaches that port can read and change the graph.",
    };

    public void AddTo(Command command)
    {
        AddToReadReplica(command);
        command.Options.Add(_audit);
        command.Options.Add(_openNodePort);
    }

    /// <summary>Adds the options of a read replica, which accepts no changes and has no node's port.</summary>
    public void AddToReadReplica(Command command)
    {
        command.Options.Add(_http);
        command.Options.Add(_hosts);
        command.Options.Add(_tokens);
    }

    /// <summary>Reads the options; returns null if HTTP is disabled.</summary>
    /// <exception cref="FormatException">An address or name is invalid, or an option that needs --http is given without it.</exception>
    public HttpFrontOptions? Read(ParseResult parsed)
    {
        bool isAudited = parsed.GetValue(_audit);
        string[] hosts = parsed.GetValue(_hosts) ?? [];
        if (Array.Find(hosts, static host => Uri.CheckHostName(host) == UriHostNameType.Unknown) is { } wrong)
        {
            throw new FormatException($"--http-host {wrong}: expected a host name without scheme or port, such as graph.example.com");
        }

        string? tokens = parsed.GetValue(_tokens);
        bool isNodePortOpen = parsed.GetValue(_openNodePort);
        if (isNodePortOpen && tokens is null)
        {
            throw new FormatException("--open-node-port lifts the protection of --http-tokens: give that too");
        }

        if (parsed.GetValue(_http) is { } given)
        {
            return tokens is not ""
                ? new HttpFrontOptions(NetworkAddress.Parse(given), isAudited, [.. hosts], tokens) { IsNodePortOpen = isNodePortOpen }
                : throw new FormatException("--http-tokens: expected a file name");
        }

        return isAudited ? throw new FormatException("--audit is a part of the HTTP service: give --http too")
            : tokens is not null ? throw new FormatException("--http-tokens names the tokens of --http: give that too")
            : hosts.Length > 0 ? throw new FormatException("--http-host names the host of --http: give that too")
            : null;
    }
}
