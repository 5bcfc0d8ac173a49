// A page from any site can make a browser send requests to this node, and a browser inside a private network can reach hosts that are not
// public. Two rules protect the graph from such pages.
//
// 1. A page from another origin cannot read the responses, so only its writes are refused. Browsers report the origin of the requesting
// page (W3C Fetch Metadata; RFC 6454 for older browsers).
//
// 2. The owner of a site can point its name at this node after the page has loaded (DNS rebinding). The browser then treats the page as
// same-origin and lets it read and change everything; only the Host header reveals the name it used. Browsers are therefore restricted to
// names that no such site can have: IP addresses, names without a dot, names reserved for local networks, and the configured names.
//
// Over unencrypted HTTP, browsers send no Fetch Metadata to such a name, and send Origin only with writes. They do send Accept-Language
// with every request, and a page can change that header but not remove it. Other programs send none of these headers, so they may use any
// name.

using System.Collections.Immutable;
using System.Net;

namespace SimGraph.Http.Routing;

/// <summary>Protects the graph from web pages of other sites.</summary>
/// <param name="hostNames">
/// The names of this node; null disables the host check, for example under TLS, where the certificate proves the name.
/// </param>
internal sealed class ForeignPages(ImmutableArray<string>? hostNames)
{
    private static readonly ImmutableArray<string> LocalDomains = [".localhost", ".local", ".internal", ".home.arpa"];
    private static readonly ImmutableArray<string> BrowserEngines = ["AppleWebKit/", "Gecko/", "Trident/", "Presto/"];

    /// <summary>Refuses a request that a browser makes on behalf of another site's page.</summary>
    /// <exception cref="HttpProblemException">The request comes from another origin or uses an unknown host name.</exception>
    public void Refuse(IHttpExchange exchange)
    {
        if (exchange.AsksForChange && IsOfAnotherOrigin(exchange))
        {
            throw new HttpProblemException(
                403, "foreign-page", "a browser sent this for a page of another site, which may not change the graph");
        }

        if (hostNames is { } names && exchange.Header("Host") is { } host && !IsKnown(NameOf(host), names) && IsBrowser(exchange))
        {
            string name = NameOf(host);
            throw new HttpProblemException(
                403,
                "foreign-host",
                $"a browser used '{name}', which is not a known name of this node: use its address, or start it with --http-host {name}");
        }
    }

    private static bool IsOfAnotherOrigin(IHttpExchange exchange)
    {
        if (exchange.Header("Sec-Fetch-Site") is { } site)
        {
            return site is not ("same-origin" or "none");
        }

        return exchange.Header("Origin") is { } origin
            && !(Uri.TryCreate(origin, UriKind.Absolute, out Uri? page)
                && string.Equals(page.Authority, exchange.Header("Host"), StringComparison.OrdinalIgnoreCase));
    }

    private static bool IsBrowser(IHttpExchange exchange)
    {
        if (exchange.Header("Sec-Fetch-Site") is not null)
        {
            return true;
        }

        // Node.js sends this header and Accept-Language, but not Sec-Fetch-Site. Browsers send both Sec-Fetch headers or neither, and a
        // page cannot add one.
        if (exchange.Header("Sec-Fetch-Mode") is not null)
        {
            return false;
        }

        return exchange.Header("Accept-Language") is not null
            || exchange.Header("Origin") is not null
            || exchange.Header("Referer") is not null
            || (exchange.Header("User-Agent") is { } agent && BrowserEngines.Any(agent.Contains));
    }

    private static bool IsKnown(string name, ImmutableArray<string> names) =>
        !name.Contains('.', StringComparison.Ordinal)
        || IPAddress.TryParse(name, out _)
        || LocalDomains.Any(domain => name.EndsWith(domain, StringComparison.OrdinalIgnoreCase))
        || names.Any(known => string.Equals(known.TrimEnd('.'), name, StringComparison.OrdinalIgnoreCase));

    /// <summary>Strips the port from a Host header, and the brackets from an IPv6 address.</summary>
    private static string NameOf(string host)
    {
        int bracket = host.IndexOf(']', StringComparison.Ordinal);
        if (host.StartsWith('[') && bracket > 0)
        {
            return host[1..bracket];
        }

        int colon = host.LastIndexOf(':');
        return (colon < 0 ? host : host[..colon]).TrimEnd('.');
    }
}
