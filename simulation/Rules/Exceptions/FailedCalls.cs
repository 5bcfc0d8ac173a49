using System.Globalization;
using SimGraph.Rules.Hooks;

namespace SimGraph.Rules.Exceptions;

/// <summary>Recognizes the exceptions with which a call reports a fault.</summary>
internal static class FailedCalls
{
    public static bool ReportsTimeout(Exception exception) => exception is TimeoutException or OperationCanceledException
        || exception.Message.Contains("timeout", StringComparison.OrdinalIgnoreCase)
        || exception.Message.Contains("timed out", StringComparison.OrdinalIgnoreCase);

    // The clients of HTTP and gRPC have this property. The statuses of HTTP below 500 blame the request.
    public static bool ReportsServerError(Exception exception) => Members.Read(exception, "StatusCode") is (Enum or int) and var status
        && Convert.ToInt64(status, CultureInfo.InvariantCulture) is < 100 or 408 or >= 500;

    public static bool ReportsTransport(Exception exception) => Members.Is(exception, "System.Net.Sockets.SocketException")
        || Members.Is(exception, "System.Net.WebSockets.WebSocketException") || exception is IOException;
}
