using SimGraph.Rules.Hooks;

namespace SimGraph.Rules.Exceptions;

/// <summary>
/// Finds the exceptions of request handlers in the diagnostic events of ASP.NET Core, which depend neither on the program's logging nor on
/// its transport.
/// </summary>
internal sealed class RequestEvents(Action<EscapedException> escaped)
{
    private const int WrongMethod = 405, ServerError = 500;

    // The unfinished requests whose exceptions an error page has reported. The page may also mark them as handled.
    private readonly List<object?> _shown = [];

    public static bool IsWanted(string name) => name == WebHooks.EndRequest.Name || name == WebHooks.Unhandled.Name
        || name == WebHooks.DeveloperPage.Name || name == WebHooks.ErrorPage.Name;

    /// <summary>Returns whether the event has shown an exception.</summary>
    public bool Examine(string name, object? payload)
    {
        // An event that another subscriber has enabled arrives here too.
        object? context = IsWanted(name) ? Members.Read(payload, "httpContext") : null;
        bool isEnd = name == WebHooks.EndRequest.Name;

        // At the end of the request, the status is 499 if the client has left.
        bool isErrorPage = name == WebHooks.ErrorPage.Name;
        if (isErrorPage && !HasFailed(context))
        {
            return false;
        }

        if (isErrorPage || name == WebHooks.DeveloperPage.Name)
        {
            _shown.Add(context);
        }
        else if (_shown.Remove(context) && isEnd)
        {
            return false;
        }

        if (context is null || (isEnd ? HandledIn(context) : Members.Read(payload, "exception")) is not Exception exception)
        {
            return false;
        }

        string request = $"{Members.Read(context, "Request", "Method")} {Members.Read(context, "Request", "Path", "Value")}";
        escaped(new EscapedException(HostedChecks.HandlerException, $"the handler of {request}", exception)
        {
            IsCausedByClient = Members.Is(exception, WebHooks.BadRequest.Type)
                || Members.Is(exception, WebHooks.ConnectionReset.Type)
                || Members.Is(exception, WebHooks.ConnectionAborted.Type),
        });
        return true;
    }

    // An exception that UseExceptionHandler turns into a status such as 400 or 404 is the program's way to answer.
    // The status 405 comes from an error page that does not accept the method of the request.
    private static bool HasFailed(object? context) => Members.Read(context, "Response", "StatusCode") is >= ServerError or WrongMethod;

    private static object? HandledIn(object context) =>
        HasFailed(context) && Members.Read(context, "Features") is IEnumerable<KeyValuePair<Type, object>> features
            ? Members.Read(
                features.FirstOrDefault(static feature => feature.Key.Name == WebHooks.HandledError.ShortType).Value,
                WebHooks.HandledError.Name)
            : null;
}
