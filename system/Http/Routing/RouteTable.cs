using System.Collections.Immutable;
using SimGraph.Http.Access;

namespace SimGraph.Http.Routing;

/// <summary>Finds the route of a request. Thread-safe.</summary>
internal sealed class RouteTable
{
    private const string Options = "OPTIONS";
    private readonly ImmutableArray<HttpRoute> _routes;
    private readonly bool _isOfReadReplica;

    /// <param name="routes">All routes except GET /, which lists them.</param>
    /// <param name="isOfReadReplica">True on a read replica, which refers unsupported requests to the cluster's nodes.</param>
    public RouteTable(IEnumerable<HttpRoute> routes, bool isOfReadReplica)
    {
        _routes = [new HttpRoute("GET", "/", ListAsync) { Role = AccessRole.None, IsUrgent = true }, .. routes];
        _isOfReadReplica = isOfReadReplica;
    }

    /// <summary>Finds the route for a decoded path. HEAD uses the GET route; OPTIONS reports the methods that the path allows.</summary>
    /// <exception cref="HttpProblemException">No route matches.</exception>
    public HttpRoute Find(string method, IReadOnlyList<string> path)
    {
        HttpRoute[] here = method == Options && path is ["*"] ? [.. _routes] : [.. _routes.Where(route => Fits(route, path))];
        if (Array.Find(here, route => route.Method == (method == "HEAD" ? "GET" : method)) is { } found)
        {
            return found;
        }

        string asked = $"/{string.Join('/', path)}";
        if (_isOfReadReplica && method != Options)
        {
            throw new HttpProblemException(
                421, "read-replica",
                $"a read replica does not answer {method} {asked}: ask a node of the cluster. GET / lists what a read replica answers");
        }

        if (here.Length == 0)
        {
            throw new HttpProblemException(404, "no-such-path", $"there is nothing at {asked}; GET / lists what there is");
        }

        string allow = Allow(here);
        if (method != Options)
        {
            throw new HttpProblemException(405, "method-not-allowed", $"{asked} takes {allow}, not {method}") { Allow = allow };
        }

        return new HttpRoute(Options, here[0].Template, call => call.RespondAsync(new KeyValuePair<string, string>("Allow", allow)))
        {
            Role = AccessRole.None,
            IsUrgent = true,
            TakesAnyParameter = true,
        };
    }

    private static string Allow(IEnumerable<HttpRoute> routes)
    {
        var methods = new SortedSet<string>(routes.Select(static route => route.Method), StringComparer.Ordinal) { Options };
        if (methods.Contains("GET"))
        {
            methods.Add("HEAD");
        }

        return string.Join(", ", methods);
    }

    private static bool Fits(HttpRoute route, IReadOnlyList<string> path)
    {
        if (route.Segments.Length != path.Count)
        {
            return false;
        }

        for (int i = 0; i < path.Count; i++)
        {
            if (HttpRoute.IsVariable(route.Segments[i]) ? path[i].Length == 0 : route.Segments[i] != path[i])
            {
                return false;
            }
        }

        return true;
    }

    private Task ListAsync(HttpCall call) => call.RespondAsync(200, writer =>
    {
        writer.WriteStartArray("requests");
        foreach (HttpRoute route in _routes)
        {
            writer.WriteStringValue(
                $"{route.Method} {route.Template}{(route.Parameters.IsEmpty ? string.Empty : $" ?{string.Join('&', route.Parameters)}")}");
        }

        writer.WriteEndArray();
    });
}
