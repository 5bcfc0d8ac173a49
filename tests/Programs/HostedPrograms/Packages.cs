using System.IO.Hashing;

namespace SimGraph.HostedPrograms;

/// <summary>Locates an assembly that ships both with the program and with the simulator.</summary>
internal static class Packages
{
    public static int Locate()
    {
        Console.WriteLine(Path.GetDirectoryName(typeof(XxHash3).Assembly.Location));
        return 0;
    }
}
