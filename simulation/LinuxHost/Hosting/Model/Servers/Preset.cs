using System.Globalization;
using SimGraph.Runtime.Network;

namespace SimGraph.Hosting.Model.Servers;

/// <summary>
/// Everything that the simulator knows about one server and its official image, for which the installed server stands in. Each preset has
/// its own folder and an entry in <see cref="KnownServer.All"/>.
/// </summary>
internal abstract class Preset
{
    public static IReadOnlyList<Preset> All => [.. KnownServer.All.Select(static server => server.Preset).OfType<Preset>()];

    /// <summary>The last name of the image, which is also the scheme of the server's <see cref="HealthCheck"/>.</summary>
    public abstract string Repository { get; }

    /// <summary>The repositories of Docker Hub for which the server stands in.</summary>
    public virtual IEnumerable<string> Images => [Repository];

    public abstract string Title { get; }

    /// <summary>The file name of the server.</summary>
    public abstract string Program { get; }

    /// <summary>The programs beside the server that create its data folder.</summary>
    public virtual IEnumerable<string> SetupTools => [];

    /// <summary>Folders with a <c>bin</c> that only this server is installed in. The last name may contain <c>*</c>.</summary>
    public virtual IEnumerable<string> InstallPrefixes => [];

    /// <summary>The programs that health checks use. <see cref="ProbeAsync"/> stands in for them.</summary>
    public virtual IEnumerable<string> Clients => [];

    /// <summary>The variables with which those programs reach the server from inside its container, as <c>NAME=VALUE</c>.</summary>
    public virtual IEnumerable<string> ClientVariables => [];

    /// <summary>The lines for which tests wait, of those that the image prints while it creates the data folder.</summary>
    public virtual string InitializationLog => string.Empty;

    /// <summary>Null if the server cannot have standbys.</summary>
    public virtual Failover? Failover => null;

    public virtual string WorkingFolder => "/";

    public virtual int StopSignal => SignalNames.Terminate;

    /// <summary>How many leading numbers of a version decide its features.</summary>
    public virtual int FeatureNumbers => 2;

    /// <summary>A regular expression for the errors with which the server refuses a feature that it does not know.</summary>
    public abstract string UnknownFeature { get; }

    public HealthCheck Health => new($"{Repository}://localhost");

    /// <summary>The result of a probe that receives an answer in another protocol.</summary>
    protected string WrongAnswer => $"does not answer as {Title} does";

    /// <summary>Returns null if no preset stands in for the image.</summary>
    public static Preset? Of(string? image) => PresetImage.Parse(image)?.Preset;

    /// <summary>Like <see cref="Of"/>, but only for Docker's official images: null for another publisher or a possible mirror.</summary>
    public static Preset? OfOfficial(string? image) =>
        PresetImage.Parse(image) is { MayBeMirror: false } named && named.Repository == named.Preset.Repository ? named.Preset : null;

    /// <summary>Returns the preset whose <see cref="Health"/> has this scheme, or null.</summary>
    public static Preset? OfScheme(string scheme) => All.FirstOrDefault(preset => preset.Repository == scheme);

    /// <summary>Returns the major version that the tag of an image names; null for tags such as <c>latest</c>.</summary>
    public static int? MajorOf(string image) =>
        int.TryParse(PresetImage.Parse(image)?.Version.Split('.')[0], CultureInfo.InvariantCulture, out int major) ? major : null;

    /// <summary>Returns the preset whose server a service starts; null for a client such as <c>psql</c>, and for other services.</summary>
    public static Preset? OfServer(HostedService service, HostedProgram? program = null) =>
        Of(service.Image) is { } preset && ServerCommand.Starts(preset, service, program ?? service.Program) ? preset : null;

    /// <summary>Whether the image has its server under this file name.</summary>
    public virtual bool IsProgram(string name) => name == Program;

    public virtual ServerPackages PackagesOf(PresetImage image) => new(Program, Program, ServerPackages.Pin(Program, image));

    /// <summary>Returns the extension for which the image exists, if the server lacks it.</summary>
    public virtual string? FindMissingExtension(InstalledServer server, string image) => null;

    /// <exception cref="Description.InvalidSystemException">The image would refuse to start.</exception>
    public virtual void Check(HostedSystem system, HostedService service)
    {
    }

    /// <summary>Returns the differences from the image that only this kind of server has.</summary>
    public virtual IEnumerable<ServerDifference> DifferencesOf(InstalledServer server, HostedService service) => [];

    /// <summary>Gives a service the data folder with which its server starts.</summary>
    /// <exception cref="UsageException">The folder cannot be initialised.</exception>
    public virtual HostedService AddData(ServerSetup setup, HostedService service, CancellationToken cancellation) =>
        WorkingFolder == "/" || ServiceFiles.Find(service, WorkingFolder) is not null ? service
            : service with { Volumes = ServiceFiles.Mount(service.Volumes, new ServiceVolume(WorkingFolder)) };

    /// <summary>Adds the settings that depend on the rest of the system, such as the address of a primary.</summary>
    public virtual HostedProgram Connect(ServerSetup setup, HostedService service, HostedProgram program) => program;

    /// <summary>Adds the arguments that the installed server needs to behave as in its image.</summary>
    public abstract HostedProgram Configure(HostedService service, HostedProgram program);

    /// <summary>Asks the server whether it accepts clients, because it may listen while it still recovers its data.</summary>
    /// <param name="connection">A new connection to the server.</param>
    /// <param name="variables">The variables of its service.</param>
    /// <param name="cancellationToken">Ends the wait for the answer.</param>
    /// <returns>Null if it does, and otherwise what it does instead.</returns>
    public abstract Task<string?> ProbeAsync(
        IConnection connection, IReadOnlyDictionary<string, string> variables, CancellationToken cancellationToken);

    /// <summary>Returns the shell command that the server's manual prescribes after a refusal to start; null if there is none.</summary>
    /// <param name="log">The last lines that the server has printed.</param>
    /// <param name="files">The full paths of the files on its disk.</param>
    public virtual string? FindRepair(string log, IEnumerable<string> files) => null;
}
