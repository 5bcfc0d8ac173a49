namespace SimGraph.Hosting.Native;

/// <summary>A thread of a native program.</summary>
internal sealed class NativeThread(NativeProcess process, int id)
{
    public NativeProcess Process => process;

    /// <summary>The simulated thread id.</summary>
    public int Id => id;
}
