namespace SimGraph.Simulation.Kernel.Threads;

/// <summary>Identifies a named mutex on Linux.</summary>
/// <param name="Text">The name, which has a prefix only if it is for all sessions.</param>
/// <param name="IsOfUser">Whether the name is private to the user.</param>
internal sealed record MutexName(string Text, bool IsOfUser)
{
    private const string Global = @"Global\", Local = @"Local\";
    private const int LengthMax = 255;

    /// <summary>Returns null if .NET rejects the name.</summary>
    public static MutexName? Parse(string name, bool isOfUser)
    {
        bool isGlobal = name.StartsWith(Global, StringComparison.Ordinal);
        string bare = isGlobal ? name[Global.Length..] : name.StartsWith(Local, StringComparison.Ordinal) ? name[Local.Length..] : name;
        return bare.Length is 0 or > LengthMax || bare.AsSpan().Contains('/') ? null : new(isGlobal ? name : bare, isOfUser);
    }
}
