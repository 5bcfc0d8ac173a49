namespace SimGraph.Hosting.Guest.Runtime.SystemCalls;

/// <summary>Masks for the mode of a file.</summary>
internal static class FileModes
{
    private const int AllPermissions = 0b111_111_111;
    public const int OwnerPermissions = 0b111_000_000;
    public const int ExecutePermissions = 0b001_001_001;
    public const int Umask = 0b000_010_010;
    public const int ModeBits = 0xFFF;
}
