using Microsoft.Extensions.Logging;

namespace SimGraph.HostedPrograms;

/// <summary>Locates an assembly that ships both with the program and with another framework.</summary>
internal static class Packages
{
    public static int Locate()
    {
        Console.WriteLine(Path.GetDirectoryName(typeof(ILogger).Assembly.Location));
        return 0;
    }
}
