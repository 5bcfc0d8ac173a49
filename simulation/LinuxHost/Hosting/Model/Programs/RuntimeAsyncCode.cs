using System.Reflection;
using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;
using SimGraph.Rules.Coverage;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Hosting.Model.Programs;

/// <summary>Recognizes the assemblies that are compiled with runtime-async, whose async methods have no state machines.</summary>
internal static class RuntimeAsyncCode
{
    public const MethodImplAttributes Flag = (MethodImplAttributes)0x2000;

    public static bool IsIn(MetadataReader metadata) =>
        metadata.MethodDefinitions.Any(method => metadata.GetMethodDefinition(method).ImplAttributes.HasFlag(Flag));

    /// <summary>
    /// Returns a gap for each such assembly of the user's own code. Use it for a runtime that has the feature only as a preview, and
    /// does not show the simulator which methods are suspended.
    /// </summary>
    public static CoverageGap[] GapsOfPreview(IEnumerable<string> programs)
    {
        IEnumerable<string> names =
            from program in programs.Distinct().Where(File.Exists)
            from name in OwnAssemblies.Of(program)
            where IsIn(Path.Join(Path.GetDirectoryName(program), $"{name}.dll"))
            select name;
        return [.. names.Distinct().Select(GapOf)];
    }

    private static CoverageGap GapOf(string assembly) => new(
        GapKind.Unsupported,
        $"{assembly} is compiled with runtime-async, which is a preview in .NET 10, so its tasks are not checked for leaks or at stops, "
            + "and its calls may lack their source lines.",
        "Target .NET 11, or build it without runtime-async.");

    private static bool IsIn(string path)
    {
        try
        {
            using var image = new PEReader(File.OpenRead(path));
            return image.HasMetadata && IsIn(image.GetMetadataReader());
        }
        catch (BadImageFormatException)
        {
            // A native library with symbols beside it.
            return false;
        }
    }
}
