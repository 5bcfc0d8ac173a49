using System.Globalization;
using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Time;
using SimGraph.Storage.Budgets;
using SimGraph.Storage.Graph;
using SimGraph.Transfer;
using SimGraph.Transfer.Importing;
using SimGraph.Transfer.Spooling;

namespace SimGraph.Http.Imports;

/// <summary>The body of an import in a temporary file, which disposal deletes.</summary>
internal sealed class Upload(IPlatform platform, HttpOptions options, IFile file, ImportMemory memory) : IAsyncDisposable
{
    private const string Folder = "uploads";
    private const string BodyName = "body";

    /// <summary>Creates the file. It is named after the slot, so files left over from crashes do not accumulate.</summary>
    public static async Task<Upload> CreateAsync(
        IPlatform platform, HttpOptions options, int slot, MemoryLease memory, CancellationToken cancellation)
    {
        string path = DiskPath.Join(Folder, $"{slot}.tmp");
        await platform.Disk.CreateDirectoryAsync(Folder, cancellation);
        await platform.Disk.DeleteAsync(path, cancellation);
        IFile file = await platform.Disk.OpenAsync(path, FileOpenMode.OpenOrCreate, cancellation);
        return new Upload(platform, options, file, new ImportMemory(memory));
    }

    /// <summary>Stores the body, and returns the files in it.</summary>
    public async Task<ImportFile[]> ReceiveAsync(HttpCall call, FileFormat format, RunningImport running)
    {
        await StoreAsync(call, running);
        long start = 0;
        foreach (string encoding in DecompressedBody.EncodingsOf(call.Exchange))
        {
            start = await DecompressAsync(start, encoding, call.Cancellation);
        }

        IReadOnlyList<UploadPart> parts = MultipartBody.BoundaryOf(call.Exchange) is { } boundary
            ? await MultipartBody.SplitAsync(file, start, boundary, call.Cancellation)
            : [new UploadPart(BodyName, null, start, file.Length)];
        return [.. parts.Select(part => FileOf(part, format, part.Tag ?? call.Text("label")))];
    }

    public async ValueTask DisposeAsync()
    {
        await file.DisposeAsync();
        await platform.Disk.DeleteAsync(file.Path, Uninterrupted.Token);
    }

    private ImportFile FileOf(UploadPart part, FileFormat format, string? tag)
    {
        string? name = tag is null ? null : HttpCall.Checked(() => LabelSet.Of(tag)[0]);
        var reader = new SpoolReader(part.Name, file, part.Start, part.End, memory);
        return new ImportFile(part.Name, format, name, () => reader) { Spool = reader };
    }

    private async Task StoreAsync(HttpCall call, RunningImport running)
    {
        if (long.TryParse(call.Exchange.Header("Content-Length"), CultureInfo.InvariantCulture, out long announced))
        {
            CheckLength(announced);
        }

        while (true)
        {
            using Deadline deadline = Deadline.After(platform.Clock, options.RequestLimit, call.Cancellation);
            ReadOnlyMemory<byte> part = await call.ReadPartAsync(file.Length, deadline.Token);
            if (part.IsEmpty)
            {
                return;
            }

            await AppendAsync(part, call.Cancellation);
            running.Received(file.Length);
            platform.Probes.Reachable("http.upload.step");
        }
    }

    /// <summary>Appends the decompressed form of the rest of the file, and returns where it begins.</summary>
    private async Task<long> DecompressAsync(long start, string encoding, CancellationToken cancellation)
    {
        long end = file.Length;
        using var packed = new SpoolReader(BodyName, file, start, end, memory);
        using var plain = new DecompressedBody(packed, encoding);
        byte[] block = new byte[SpoolReader.BlockBytes];
        await packed.RewindAsync(cancellation);
        while (plain.Read(block) is > 0 and int read)
        {
            await AppendAsync(block.AsMemory(0, read), cancellation);
            await packed.ReadAheadAsync(cancellation);
        }

        return end;
    }

    private ValueTask AppendAsync(ReadOnlyMemory<byte> bytes, CancellationToken cancellation)
    {
        CheckLength(file.Length + bytes.Length);
        return file.WriteAsync(file.Length, bytes, cancellation);
    }

    private void CheckLength(long bytes)
    {
        if (bytes > options.ImportBytesMax)
        {
            throw new HttpProblemException(
                413, "body-too-long", $"the body has more than {options.ImportBytesMax} bytes: use simgraph-server import");
        }
    }
}
