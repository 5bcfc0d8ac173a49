using System.Buffers.Binary;
using System.IO.Hashing;
using SimGraph.Properties;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Disk;

namespace SimGraph.Tests.Storage.CrashExploration;

/// <summary>A minimal component for testing the crash explorers: stores one number in a file that is replaced by rename.</summary>
internal sealed class ToyStore(IDisk disk, ToyDefect defect)
{
    private const string Folder = "toy";
    private const string Current = "toy/current";
    private const string Next = "toy/next";

    // The file spans three sectors, so that writes can be torn.
    private const int Bytes = 1_400;

    /// <exception cref="ToyDamagedException">The file is damaged.</exception>
    public async Task<long> OpenAsync(CancellationToken cancellation)
    {
        CancellationToken effectiveToken = defect == ToyDefect.IgnoresCancellation ? Uninterrupted.Token : cancellation;
        await disk.CreateDirectoryAsync(Folder, effectiveToken);
        if (!await disk.ExistsAsync(Current, cancellation))
        {
            return 0;
        }

        byte[] bytes = new byte[Bytes];
        await using IFile file = await disk.OpenAsync(Current, FileOpenMode.Existing, cancellation);
        int count = await file.ReadAsync(0, bytes, cancellation);
        if (defect != ToyDefect.ReadsUnchecked
            && (count != Bytes || BinaryPrimitives.ReadUInt64LittleEndian(bytes) != XxHash3.HashToUInt64(bytes.AsSpan(8))))
        {
            throw new ToyDamagedException();
        }

        if (defect != ToyDefect.TrustsWhatItFinds)
        {
            await file.WriteAsync(0, bytes, effectiveToken);
            await file.FlushAsync(effectiveToken);
            await disk.FlushDirectoryAsync(Folder, effectiveToken);
        }

        return BinaryPrimitives.ReadInt64LittleEndian(bytes.AsSpan(8));
    }

    /// <summary>Stores a number and calls <paramref name="acknowledge"/> once the store considers it durable.</summary>
    public async Task PutAsync(long number, Action acknowledge)
    {
        byte[] bytes = new byte[Bytes];
        bytes.AsSpan().Fill((byte)number);
        BinaryPrimitives.WriteInt64LittleEndian(bytes.AsSpan(8), number);
        BinaryPrimitives.WriteUInt64LittleEndian(bytes, XxHash3.HashToUInt64(bytes.AsSpan(8)));
        string path = defect == ToyDefect.OverwritesInPlace ? Current : Next;
        await using (IFile file = await disk.OpenAsync(path, FileOpenMode.OpenOrCreate, Uninterrupted.Token))
        {
            await file.WriteAsync(0, bytes, Uninterrupted.Token);
            if (defect == ToyDefect.AcknowledgesBeforeFlush)
            {
                acknowledge();
            }

            if (defect != ToyDefect.NoFlush)
            {
                await FlushAsync(file);
            }
        }

        if (defect != ToyDefect.OverwritesInPlace)
        {
            await disk.RenameAsync(Next, Current, Uninterrupted.Token);
        }

        if (defect != ToyDefect.NoFolderFlush)
        {
            await disk.FlushDirectoryAsync(Folder, Uninterrupted.Token);
        }

        acknowledge();
    }

    private async Task FlushAsync(IFile file)
    {
        try
        {
            await file.FlushAsync(Uninterrupted.Token);
        }
        catch (DiskException exception) when (defect == ToyDefect.RetriesFlush && DiskFailures.Explain(exception))
        {
            await file.FlushAsync(Uninterrupted.Token);
        }
    }
}
