using System.Net.Sockets;

namespace SimGraph.HostedPrograms.Oracle;

/// <summary>Prints the result of a call, or its error. Messages are left out, because they contain paths and ports.</summary>
internal static class Outcome
{
    public static void Print(string what, Action call) => Print(what, () =>
    {
        call();
        return "done";
    });

    public static void Print<T>(string what, Func<T> call)
    {
        try
        {
            Console.WriteLine($"{what}: {call()}");
        }
        catch (Exception exception)
        {
            Console.WriteLine($"{what}: {Describe(exception)}");
        }
    }

    public static async Task PrintAsync(string what, Func<Task> call)
    {
        try
        {
            await call();
            Console.WriteLine($"{what}: done");
        }
        catch (Exception exception)
        {
            Console.WriteLine($"{what}: {Describe(exception)}");
        }
    }

    private static string Describe(Exception exception) => exception switch
    {
        SocketException socket => $"{socket.SocketErrorCode}",
        IOException { InnerException: SocketException socket } => $"IOException of {socket.SocketErrorCode}",
        IOException { HResult: > 0 and var errno } => $"{exception.GetType().Name} with errno {errno}",

        // The subclass depends on whether the call had begun.
        OperationCanceledException => "cancelled",
        _ => exception.GetType().Name,
    };
}
