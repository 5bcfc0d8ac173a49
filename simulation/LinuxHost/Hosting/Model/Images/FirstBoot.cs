using SimGraph.Simulation.Exploration.Shrinking;

namespace SimGraph.Hosting.Model.Images;

/// <summary>What the service of an image leaves when it has become healthy for the first time, and has stopped.</summary>
/// <param name="Ports">The ports on which it has served other machines.</param>
/// <param name="UnknownNames">The host names that it has looked for in vain.</param>
/// <param name="Log">What its entry script has printed before it executed the server. Tests wait for such lines.</param>
internal sealed record FirstBoot(IReadOnlyList<int> Ports, IReadOnlyList<string> UnknownNames, string Log)
{
    private const string FileName = "boot.json";

    /// <summary>The entry of the cache, which also has the disk.</summary>
    public string Folder { get; init; } = string.Empty;

    /// <summary>Returns null if the boot has failed.</summary>
    public static FirstBoot? Read(string folder) => File.Exists(Path.Join(folder, FileName))
        ? (FirstBoot)PlanText.Read(File.ReadAllText(Path.Join(folder, FileName)), typeof(FirstBoot)) with { Folder = folder } : null;

    public void Write(string folder) => File.WriteAllText(Path.Join(folder, FileName), PlanText.Write(this));
}
