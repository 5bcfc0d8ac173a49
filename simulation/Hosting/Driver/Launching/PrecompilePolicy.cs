using SimGraph.Hosting.Model.Cache;

namespace SimGraph.Hosting.Driver.Launching;

// Tests run in a few warm processes, so a precompiled runtime saves each command only some seconds. Creating it takes longer than all else
// that a newcomer waits for. So it is put off until the commands so far would have paid for it.
/// <summary>Decides whether tests get a precompiled runtime. Their runs are the same on either.</summary>
/// <param name="cache">The cache folder of the user.</param>
internal sealed class PrecompilePolicy(string cache)
{
    private const int CommandsMin = 16;

    // It has one byte for each command.
    private readonly string _counter = Path.Join(cache, "test-commands");

    public bool Pays => IsCompiledAlready || new FileInfo(_counter) is { Exists: true, Length: >= CommandsMin };

    private bool IsCompiledAlready => Directory.Exists(Path.Join(cache, "compiled"));

    /// <summary>Returns <see cref="Pays"/>.</summary>
    public bool CountCommand()
    {
        // The first command has not yet created the folder.
        if (!Pays && Directory.Exists(cache))
        {
            CacheFiles.Try(() => File.AppendAllText(_counter, "."));
        }

        return Pays;
    }
}
