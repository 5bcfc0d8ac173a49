using Microsoft.AspNetCore.Http;

namespace SimGraph.TestRunner.Web;

// The cookie handler redirects to an absolute address, whose last parameter leads back to the refused request. The names of that page and
// that parameter are options, so only this form is recognized. A handler's own redirect, such as /Cart?returnUrl=/Books, is relative.
/// <summary>Recognizes the redirects that cookie authentication sends in place of the statuses 401 and 403.</summary>
internal static class LoginRedirects
{
    /// <summary>Returns the status for which the response stands; null if it is no such redirect.</summary>
    public static int? StatusOf(HttpContext context)
    {
        string? location = context.Response.StatusCode == StatusCodes.Status302Found ? (string?)context.Response.Headers.Location : null;
        HttpRequest request = context.Request;
        if (location is null || !location.Contains("://", StringComparison.Ordinal))
        {
            return null;
        }

        string lastValue = Uri.UnescapeDataString(location[(location.LastIndexOf('=') + 1)..]);
        if (lastValue != request.PathBase + request.Path + request.QueryString)
        {
            return null;
        }

        return context.User.Identity?.IsAuthenticated == true ? StatusCodes.Status403Forbidden : StatusCodes.Status401Unauthorized;
    }
}
