using System.Diagnostics;

namespace SimGraph.Server.Telemetry;

/// <summary>ASP.NET Core starts a span for each request, in the trace of its caller, but does not know the routes.</summary>
internal static class RequestSpan
{
    public const string Source = "Microsoft.AspNetCore";

    /// <summary>Completes the span of the current request. Its path and query hold data of the graph, and are left out.</summary>
    public static void Describe(string method, string route, int status)
    {
        if (Activity.Current is { IsAllDataRequested: true, Source.Name: Source } span)
        {
            span.DisplayName = $"{method} {route}";
            span.SetTag("http.request.method", method).SetTag("http.route", route).SetTag("http.response.status_code", status);
            span.SetStatus(status >= 500 ? ActivityStatusCode.Error : ActivityStatusCode.Unset);
        }
    }
}
