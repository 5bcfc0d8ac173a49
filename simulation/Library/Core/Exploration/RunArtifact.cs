// An artifact is one file with everything needed to replay a run choice by choice, and to verify that the replay is the same run.
// ArtifactCodec defines the layout. This type handles naming the file, replacing it atomically, and reporting read errors.

using System.Collections.Immutable;
using SimGraph.Simulation.Choices;
using SimGraph.Simulation.Exploration.Shrinking;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Exploration;

/// <summary>A recorded run.</summary>
public sealed record RunArtifact
{
    /// <summary>The file name extension.</summary>
    public const string Extension = ".simgraph";

    /// <summary>The maximum size of a file that can be loaded.</summary>
    public const long FileBytesMax = 1L << 30;

    /// <summary>Name of the scenario.</summary>
    public required string Scenario { get; init; }

    /// <summary>Name of the profile.</summary>
    public required string Profile { get; init; }

    /// <summary>The seed from which the choices were drawn.</summary>
    public required ulong Seed { get; init; }

    /// <summary>The options drawn for the run, for display.</summary>
    public required IReadOnlyList<KeyValuePair<string, string>> Options { get; init; }

    /// <summary>The build that made the run.</summary>
    public required BuildIdentity Build { get; init; }

    /// <summary>The run's violation; null if it passed.</summary>
    public required Violation? Violation { get; init; }

    /// <summary>The run's hash.</summary>
    public required ulong Hash { get; init; }

    /// <summary>The run's step count.</summary>
    public required long Steps { get; init; }

    /// <summary>The intermediate hashes of the run.</summary>
    public required IReadOnlyList<HashCheckpoint> Checkpoints { get; init; }

    /// <summary>The plan that the run was given, as JSON; null when it drew its own.</summary>
    public string? Plan { get; init; }

    /// <summary>
    /// The choice sites that were fixed for the run, with their answers. These answers also appear in <see cref="Choices"/>.
    /// </summary>
    public ImmutableSortedDictionary<string, FixedAnswer> Fixed { get; init; } = ImmutableSortedDictionary.Create<string, FixedAnswer>(
        StringComparer.Ordinal);

    /// <summary>Every choice of the run.</summary>
    internal ChoiceRecording Choices { get; init; } = new();

    /// <summary>
    /// A file name suffix for a run derived from the seed's run, such as <c>shrunk</c>; null for the original run. Not stored in the file.
    /// </summary>
    public string? Variant { get; init; }

    /// <summary>The file name under which the artifact is saved.</summary>
    public string FileName => $"{RunFileName.Of(Scenario, Profile, Seed)}{(Variant is null ? string.Empty : $"-{Variant}")}{Extension}";

    /// <summary>
    /// Writes the artifact to a folder, which is created if needed. Atomically replaces an older artifact of the same run.
    /// </summary>
    /// <returns>The path of the file.</returns>
    /// <exception cref="ArtifactException">The file cannot be written.</exception>
    public string Save(string folder)
    {
        ArgumentException.ThrowIfNullOrEmpty(folder);
        return SaveAs(Path.Combine(folder, FileName));
    }

    /// <summary>Like <see cref="Save"/>, with another file name.</summary>
    internal string SaveAs(string path)
    {
        byte[] bytes = ArtifactCodec.Encode(this);
        try
        {
            WholeFile.Write(path, bytes);
            return path;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or NotSupportedException)
        {
            throw new ArtifactException($"{path}: cannot be written: {OneLine(exception)}", exception);
        }
    }

    /// <summary>Loads an artifact from a file.</summary>
    /// <exception cref="ArtifactException">The file is missing, is not an artifact, has a newer version, or is damaged.</exception>
    public static RunArtifact Load(string path)
    {
        ArgumentException.ThrowIfNullOrEmpty(path);
        return Decode(ReadFile(path), path);
    }

    /// <summary>Decodes an artifact from bytes.</summary>
    /// <param name="bytes">The complete file contents.</param>
    /// <param name="name">The file name to use in error messages.</param>
    /// <exception cref="ArtifactException">The bytes are not an artifact, have a newer version, or are damaged.</exception>
    public static RunArtifact Decode(byte[] bytes, string name)
    {
        ArgumentNullException.ThrowIfNull(bytes);
        try
        {
            return ArtifactCodec.Decode(bytes);
        }
        catch (Exception exception)
            when (exception is FormatException or ArgumentException or InvalidOperationException or InvalidDataException)
        {
            throw new ArtifactException($"{name}: {OneLine(exception)}", exception);
        }
    }

    private static byte[] ReadFile(string path)
    {
        try
        {
            long length = new FileInfo(path).Length;
            return length <= FileBytesMax
                ? File.ReadAllBytes(path)
                : throw new ArtifactException($"{path}: {length} bytes; an artifact has at most {FileBytesMax}");
        }
        catch (Exception exception) when (exception is FileNotFoundException or DirectoryNotFoundException)
        {
            throw new ArtifactException($"{path}: there is no such file", exception);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or NotSupportedException)
        {
            throw new ArtifactException($"{path}: cannot be read: {OneLine(exception)}", exception);
        }
    }

    private static string OneLine(Exception exception) => exception.Message.ReplaceLineEndings(" ");
}
