namespace SimGraph.Rules.Outcomes;

/// <summary>What an HTTP status means to a client.</summary>
internal static class Statuses
{
    public const int BadRequest = 400;
    public const int Unauthorized = 401;
    public const int Forbidden = 403;
    public const int NotFound = 404;
    public const int TooManyRequests = 429;

    public static bool IsSuccess(int status) => status is > RequestOutcome.Hung and < 400;

    public static bool IsRedirection(int status) => status is >= 300 and < 400;

    public static bool IsServerError(int status) => status >= 500;

    /// <summary>Whether the server deliberately asks for another attempt.</summary>
    public static bool InvitesRetry(int status) => status is 408 or 409 or 412 or 423 or 424 or 425 or 429 or 503;

    public static bool BlamesClient(int status) => status is >= 400 and < RequestOutcome.Cancelled && !InvitesRetry(status);
}
