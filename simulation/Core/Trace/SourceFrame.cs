using System.Globalization;

namespace SimGraph.Simulation.Trace;

/// <summary>A frame of the tested code.</summary>
/// <param name="Method">Such as <c>Type.Method</c>.</param>
/// <param name="File">The name of its source file, without the folder; null if that is unknown.</param>
/// <param name="Line">The line in that file.</param>
internal sealed record SourceFrame(string Method, string? File, int Line)
{
    /// <summary>Such as <c>File.cs:12</c>.</summary>
    public string? Place { get; } = File is null ? null : string.Create(CultureInfo.InvariantCulture, $"{File}:{Line}");

    public override string ToString() => Place is null ? Method : $"{Method} ({Place})";
}
