using System.Net.Sockets;

namespace SimGraph.HostedPrograms;

internal static class SocketErrors
{
    public static void Print(string what, Action call)
    {
        try
        {
            call();
            Console.WriteLine($"{what}: Success");
        }
        catch (SocketException exception)
        {
            Console.WriteLine($"{what}: {exception.SocketErrorCode}");
        }
    }
}
