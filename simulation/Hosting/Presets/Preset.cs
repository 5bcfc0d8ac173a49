using System.Globalization;
using System.Text.RegularExpressions;

namespace SimGraph.Hosting.Presets;

/// <summary>What an official image does around its server. The installed server takes the place of the image's own.</summary>
internal abstract partial class Preset
{
    public static IReadOnlyList<Preset> All { get; } = [new PostgreSqlPreset(), new RedisPreset(), new NatsPreset()];

    /// <summary>The name of the image, which is also the scheme of the server's <see cref="HealthCheck"/>.</summary>
    public abstract string Repository { get; }

    public abstract string Title { get; }

    /// <summary>The file name of the server.</summary>
    public abstract string Program { get; }

    /// <summary>The name of the server's package in Debian.</summary>
    public virtual string Package => Program;

    public virtual string WorkingFolder => "/";

    public virtual int StopSignal => SignalNames.Terminate;

    public HealthCheck Health => new($"{Repository}://localhost");

    /// <summary>Returns null if no preset stands in for the image.</summary>
    public static Preset? Of(string? image) => image is not null && ImageName.Match(image) is { Success: true } name
        ? All.FirstOrDefault(preset => preset.Repository == name.Groups["repository"].Value) : null;

    /// <summary>Returns the major version that the tag of an image names; null for tags such as <c>latest</c>.</summary>
    public static int? MajorOf(string image) =>
        int.TryParse(ImageName.Match(image).Groups["major"].ValueSpan, CultureInfo.InvariantCulture, out int major) ? major : null;

    /// <summary>Returns the preset whose server a service starts; null for a client such as <c>psql</c>, and for other services.</summary>
    public static Preset? OfServer(HostedService service, HostedProgram? program = null) =>
        Of(service.Image) is { } preset && ServerCommand.Starts(preset, program ?? service.Program) ? preset : null;

    /// <summary>Adds the arguments that the installed server needs to behave as in its image.</summary>
    public abstract HostedProgram Configure(HostedService service, HostedProgram program);

    /// <summary>Returns the shell command that the server's manual prescribes after a refusal to start; null if there is none.</summary>
    /// <param name="log">The last lines that the server has printed.</param>
    /// <param name="files">The full paths of the files on its disk.</param>
    public virtual string? FindRepair(string log, IEnumerable<string> files) => null;

    /// <summary>The image name of a registry that mirrors the official images has <c>library/</c> before the repository.</summary>
    [GeneratedRegex(@"^(?:(?:.*/)?library/|(?:index\.)?docker\.io/)?(?<repository>[a-z]+)(?::(?<major>[0-9]*)[\w.-]*)?(?:@\S+)?$")]
    private static partial Regex ImageName { get; }
}
