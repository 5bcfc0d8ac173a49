using System.Buffers.Binary;
using System.Globalization;
using System.Reflection;
using System.Reflection.Metadata;
using System.Reflection.Metadata.Ecma335;
using System.Reflection.PortableExecutable;
using System.Runtime.CompilerServices;
using SimGraph.Simulation.Kernel.Interception;

namespace SimGraph.Simulation.Kernel;

/// <summary>Finds source lines in portable symbols, for code that is not on the current stack.</summary>
internal static class SourceLines
{
    private const byte LoadZero = 0x16;
    private const byte LoadShort = 0x1F;
    private const byte Load = 0x20;

    // Each run of a test may report many leaks, and embedded symbols take long to decompress.
#pragma warning disable RS0030 // The table is only a cache, and must not keep assemblies loaded.
    private static readonly ConditionalWeakTable<Assembly, StrongBox<MetadataReaderProvider?>> Symbols = [];
#pragma warning restore RS0030

    // Before an await suspends, it stores its number in the state field: ldc.i4, and then these instructions.
    private static ReadOnlySpan<byte> DupStlocStfld => [0x25, 0x0A, 0x7D];

    /// <summary>Returns the line of an IL offset; null without symbols.</summary>
    public static Line? Of(MethodBase method, int offset) =>
        method.DeclaringType is null ? null : WithSymbols(method.Module.Assembly, symbols => Read(symbols, method, offset));

    /// <summary>Reads the symbols of an assembly; null if it has none.</summary>
    public static T? WithSymbols<T>(Assembly assembly, Func<MetadataReader, T?> read)
        where T : class
    {
        using PatchedRuntime.Scope real = PatchedRuntime.Use(null);
        try
        {
            return Symbols.GetValue(assembly, Open).Value is { } provider ? read(provider.GetMetadataReader()) : null;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or BadImageFormatException)
        {
            // Unreadable symbols only cost the line.
            return null;
        }
    }

    /// <summary>The statements of a method, in the order of its IL.</summary>
    public static SequencePoint[] PointsOf(MetadataReader symbols, MethodDefinitionHandle method) =>
        [.. symbols.GetMethodDebugInformation(method).GetSequencePoints().Where(static one => !one.IsHidden)];

    /// <summary>Returns the line of the await at which a state machine with this state is suspended.</summary>
    public static Line? OfAwait(MethodBase moveNext, int state)
    {
        byte[] operand = new byte[sizeof(int)];
        BinaryPrimitives.WriteInt32LittleEndian(operand, state);
        byte[] load = state <= 8 ? [(byte)(LoadZero + state)] : state <= sbyte.MaxValue ? [LoadShort, operand[0]] : [Load, .. operand];
        const byte LoadThis = 0x02;
        byte[] store = [LoadThis, .. load, .. DupStlocStfld];
        int offset = (moveNext.GetMethodBody()?.GetILAsByteArray()).AsSpan().IndexOf(store);
        return offset < 0 ? null : Of(moveNext, offset);
    }

    /// <summary>Returns the name of a source file. A package may have been built on another operating system.</summary>
    public static string? NameOf(string? path) => path?[(path.LastIndexOfAny(['/', '\\']) + 1)..];

    private static Line? Read(MetadataReader symbols, MethodBase method, int offset)
    {
        SequencePoint[] points = PointsOf(symbols, MetadataTokens.MethodDefinitionHandle(method.MetadataToken));
        if (points.Length == 0)
        {
            return null;
        }

        SequencePoint point = points.LastOrDefault(one => one.Offset <= offset, points[0]);
        return new Line(symbols.GetString(symbols.GetDocument(point.Document).Name), point.StartLine);
    }

    // No file stays open, so a build can replace it.
    private static StrongBox<MetadataReaderProvider?> Open(Assembly assembly)
    {
        static MemoryStream? ReadIfExists(string path) => File.Exists(path) ? new(File.ReadAllBytes(path)) : null;

        if (assembly.Location is not ([_, ..] and var path))
        {
            return new(null);
        }

        using var image = new PEReader(File.OpenRead(path));
        image.TryOpenAssociatedPortablePdb(path, ReadIfExists, out MetadataReaderProvider? provider, out _);
        return new(provider);
    }

    /// <summary>A line of a source file.</summary>
    internal sealed record Line(string File, int Number)
    {
        public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{NameOf(File)}:{Number}");
    }
}
