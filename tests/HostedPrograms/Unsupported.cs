namespace SimGraph.HostedPrograms;

/// <summary>What the simulator has no answer for.</summary>
internal static class Unsupported
{
    public static int AskForFreeSpace() => new DriveInfo("/").AvailableFreeSpace > 0 ? 0 : 1;
}
