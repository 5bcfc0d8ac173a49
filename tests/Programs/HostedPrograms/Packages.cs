using Microsoft.Extensions.Logging;

namespace SimGraph.HostedPrograms;

/// <summary>An assembly that the program brings, and that another framework has too.</summary>
internal static class Packages
{
    public static int Locate()
    {
        Console.WriteLine(Path.GetDirectoryName(typeof(ILogger).Assembly.Location));
        return 0;
    }
}
