namespace SimGraph.Transfer.Importing;

/// <summary>Recognizes files that are not in the expected format, for which a parser's message would hide the cause.</summary>
internal static class FileSignature
{
    private const int Bytes = 16;

    /// <summary>Checks the first bytes of a file.</summary>
    /// <exception cref="ImportException">The file is in a different format.</exception>
    public static void Check(ImportFile file)
    {
        using Stream stream = file.Open();
        Span<byte> start = stackalloc byte[Bytes];
        start = start[..stream.ReadAtLeast(start, Bytes, throwOnEndOfStream: false)];
        if (Mismatch(start is [0xEF, 0xBB, 0xBF, ..] ? start[3..] : start, file) is { } reason)
        {
            throw new ImportException(file.Name, 1, reason);
        }
    }

    private static string? Mismatch(ReadOnlySpan<byte> start, ImportFile file) => start switch
    {
        [0x1F, 0x8B, ..] => file.Spool is null
            ? $"the file is compressed with gzip: end its name with {FileFormats.Compressed}, or decompress it"
            : "the file is compressed with gzip: send it as the whole body with 'Content-Encoding: gzip', or decompress it",
        [(byte)'P', (byte)'K', 3, 4, ..] or [0xD0, 0xCF, 0x11, 0xE0, ..] =>
            "the file is a zip archive or a workbook: unpack it, or save the sheet as CSV",
        [0x28, 0xB5, 0x2F, 0xFD, ..] or [0xFD, (byte)'7', (byte)'z', ..] or [(byte)'B', (byte)'Z', (byte)'h', _, 0x31, 0x41, ..] =>
            "the file is compressed with zstd, xz or bzip2: decompress it",
        _ when start.StartsWith("%%MatrixMarket"u8) =>
            "the file is a Matrix Market file, whose line of sizes would become an edge: convert it to an edge list",
        _ when file.Format != FileFormat.GraphMl && (start.StartsWith("<?xml"u8) || start.StartsWith("<graphml"u8)) =>
            $"the file is XML: {Advice(file, "graphml")}",
        _ when file.Format != FileFormat.JsonLines && start.StartsWith("{\""u8) => $"the file is JSON: {Advice(file, "jsonl")}",
        _ => null,
    };

    private static string Advice(ImportFile file, string format) =>
        file.Spool is null ? $"end its name with .{format}" : $"send it with format={format}";
}
