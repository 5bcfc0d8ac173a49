// ASP.NET's MultipartReader continues on the thread pool and copies each part. The importer only needs to know where the parts are.

using System.Text;
using SimGraph.Runtime.Disk;

namespace SimGraph.Http.Imports;

/// <summary>Finds the files of a stored multipart/form-data body (RFC 7578).</summary>
internal static class MultipartBody
{
    private const int PartsMax = 256;
    private const int BlockBytes = 16 * 1024;
    private const int BoundaryLengthMax = 70;

    /// <summary>The field name for a file without a label or edge type.</summary>
    private const string Untagged = "file";

    /// <summary>The boundary; null if the body is a single file.</summary>
    public static string? BoundaryOf(IHttpExchange exchange) =>
        exchange.Header("Content-Type") is not { } type || !type.StartsWith("multipart/form-data", StringComparison.OrdinalIgnoreCase)
            ? null
            : Parameter(type, "boundary") is { Length: > 0 and <= BoundaryLengthMax } boundary
            ? boundary
            : throw Malformed("Content-Type has no valid boundary");

    public static async Task<IReadOnlyList<UploadPart>> SplitAsync(IFile file, long start, string boundary, CancellationToken cancellation)
    {
        byte[] delimiter = Encoding.UTF8.GetBytes($"\r\n--{boundary}");
        byte[] first = delimiter[2..];
        byte[] block = new byte[BlockBytes];
        List<UploadPart> parts = [];
        long position = await FindAsync(file, start, first, block, cancellation) + first.Length;
        while (parts.Count <= PartsMax)
        {
            int read = await file.ReadAsync(position, block, cancellation);
            if (block.AsSpan(0, read).StartsWith("--"u8))
            {
                return parts.Count > 0 ? parts : throw Malformed("it has no file");
            }

            int length = block.AsSpan(0, read).IndexOf("\r\n\r\n"u8);
            string headers = length >= 0 ? Encoding.UTF8.GetString(block, 0, length) : throw Malformed("the headers of a part do not end");
            string name = Parameter(headers, "name") ?? Untagged;
            long content = position + length + "\r\n\r\n".Length;
            long end = await FindAsync(file, content, delimiter, block, cancellation);
            parts.Add(new UploadPart(Parameter(headers, "filename") ?? name, name == Untagged ? null : name, content, end));
            position = end + delimiter.Length;
        }

        throw Malformed($"it has more than {PartsMax} files");
    }

    private static async Task<long> FindAsync(IFile file, long start, byte[] wanted, byte[] block, CancellationToken cancellation)
    {
        for (long position = start; position < file.Length; position += block.Length - wanted.Length)
        {
            int read = await file.ReadAsync(position, block, cancellation);
            if (block.AsSpan(0, read).IndexOf(wanted) is >= 0 and int at)
            {
                return position + at;
            }
        }

        throw Malformed("it ends before its last boundary");
    }

    private static string? Parameter(string headers, string name) => headers.Split([';', '\n'], StringSplitOptions.TrimEntries)
        .FirstOrDefault(parameter => parameter.StartsWith($"{name}=", StringComparison.OrdinalIgnoreCase))?[(name.Length + 1)..].Trim('"');

    private static HttpProblemException Malformed(string reason) =>
        new(400, "body-malformed", $"the multipart body is malformed: {reason}; nothing was applied");
}
