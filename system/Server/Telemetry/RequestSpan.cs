using System.Diagnostics;

namespace SimGraph.Server.Telemetry;

/// <summary>
/// Adds route information to the span that ASP.NET Core starts for each request, since ASP.NET Core does not know the routes.
/// </summary>
internal static class RequestSpan
{
    public const string Source = "Microsoft.AspNetCore";

    /// <summary>Completes the span of the current request. The path and query are omitted because they contain graph data.</summary>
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
