namespace SimGraph.Hosting.Native.Processes;

/// <summary>The errno values that only the calls about processes return.</summary>
internal static class ProcessErrors
{
    public const int NoSuchProcess = 3;
    public const int Interrupted = 4;
    public const int NotExecutable = 8;
    public const int NoChild = 10;
    public const int BadAddress = 14;
}
