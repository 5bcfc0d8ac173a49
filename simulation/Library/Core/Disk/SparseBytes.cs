using System.Buffers.Binary;
using System.IO.Hashing;
using System.Runtime.InteropServices;

namespace SimGraph.Simulation.Disk;

/// <summary>
/// A growable, paged byte array. A page that was never written is not allocated and reads as zeros, as do bytes past the length. A page's
/// array covers only its first bytes until more are written, because most simulated files are small. Copies share pages, copy-on-write.
/// </summary>
internal sealed class SparseBytes
{
    internal const int PageBytes = 4_096;

    /// <summary>The maximum length. It bounds the page table, and is far above what a simulation writes.</summary>
    internal const long LengthMax = 1L << 36;

    private const int ArrayBytesMin = 256;

    // Shared by all pages that were written with zeros only. It counts as held, but is never owned.
    private static readonly byte[] ZeroPage = new byte[PageBytes];

    private List<byte[]?> _pages = [];

    // True for pages that may be written in place, as may pages past the end of the list. Null if the page list is shared too.
    private List<bool>? _owned = [];

    internal long Length { get; private set; }

    /// <summary>Pages held in memory.</summary>
    internal int PagesHeld { get; private set; }

    internal int Read(long offset, Span<byte> buffer)
    {
        if (offset >= Length)
        {
            return 0;
        }

        int count = (int)Math.Min(buffer.Length, Length - offset);
        int done = 0;
        while (done < count)
        {
            (int page, int within) = Locate(offset + done);
            int size = Math.Min(count - done, PageBytes - within);
            Span<byte> target = buffer.Slice(done, size);
            ReadOnlySpan<byte> held = HeldBytes(page, within, size);
            held.CopyTo(target);
            target[held.Length..].Clear();
            done += size;
        }

        return count;
    }

    internal void Write(long offset, ReadOnlySpan<byte> bytes)
    {
        while (!bytes.IsEmpty)
        {
            (int page, int within) = Locate(offset);
            int size = Math.Min(bytes.Length, PageBytes - within);
            if (size == PageBytes && !bytes[..size].ContainsAnyExcept((byte)0))
            {
                HoldZeros(page);
            }
            else
            {
                bytes[..size].CopyTo(HoldPage(page, within + size).AsSpan(within));
            }

            bytes = bytes[size..];
            offset += size;
        }

        Length = Math.Max(Length, offset);
    }

    /// <summary>Zeros a range without changing the length.</summary>
    internal void Clear(long offset, long count)
    {
        long end = Math.Min(offset + count, (long)_pages.Count * PageBytes);
        while (offset < end)
        {
            (int page, int within) = Locate(offset);
            int size = (int)Math.Min(end - offset, PageBytes - within);
            if (HeldBytes(page, within, size).Length is > 0 and int held)
            {
                HoldPage(page, within + held).AsSpan(within, held).Clear();
            }

            offset += size;
        }
    }

    internal void SetLength(long length)
    {
        if (length < Length)
        {
            OwnPages();
            int pagesLeft = (int)((length + PageBytes - 1) / PageBytes);
            for (int page = pagesLeft; page < _pages.Count; page++)
            {
                PagesHeld -= _pages[page] is null ? 0 : 1;
            }

            if (pagesLeft < _pages.Count)
            {
                _owned!.RemoveRange(pagesLeft, _pages.Count - pagesLeft);
                _pages.RemoveRange(pagesLeft, _pages.Count - pagesLeft);
            }

            Clear(length, PageBytes);
        }

        Length = length;
    }

    /// <summary>Returns the length of the longest prefix of a write that needs at most <paramref name="pagesFree"/> new pages.</summary>
    internal int Fitting(long offset, int count, long pagesFree)
    {
        int done = 0;
        while (done < count)
        {
            (int page, int within) = Locate(offset + done);
            if (PageOrNull(page) is null && --pagesFree < 0)
            {
                break;
            }

            done += Math.Min(count - done, PageBytes - within);
        }

        return done;
    }

    internal byte this[long offset]
    {
        get
        {
            (int page, int within) = Locate(offset);
            return HeldBytes(page, within, 1) is [byte held] ? held : (byte)0;
        }

        set
        {
            (int page, int within) = Locate(offset);
            HoldPage(page, within + 1)[within] = value;
        }
    }

    /// <summary>Makes this equal to <paramref name="other"/>, without copying a page.</summary>
    internal void CopyFrom(SparseBytes other)
    {
        _pages = other._pages;
        _owned = null;
        other._owned = null;
        Length = other.Length;
        PagesHeld = other.PagesHeld;
    }

    internal void AppendTo(XxHash128 hash)
    {
        Span<byte> number = stackalloc byte[8];
        BinaryPrimitives.WriteInt64LittleEndian(number, Length);
        hash.Append(number);
        for (int page = 0; page < _pages.Count; page++)
        {
            if (_pages[page] is not null)
            {
                BinaryPrimitives.WriteInt64LittleEndian(number, page);
                hash.Append(number);
                int count = (int)Math.Clamp(Length - ((long)page * PageBytes), 0, PageBytes);
                ReadOnlySpan<byte> held = HeldBytes(page, 0, count);
                hash.Append(held);
                hash.Append(ZeroPage.AsSpan(0, count - held.Length));
            }
        }
    }

    private static (int Page, int Within) Locate(long offset) => ((int)(offset / PageBytes), (int)(offset % PageBytes));

    private byte[]? PageOrNull(int page) => page < _pages.Count ? _pages[page] : null;

    /// <summary>Returns the part of a range that the page's array covers. The rest of the range is zeros.</summary>
    private ReadOnlySpan<byte> HeldBytes(int page, int within, int size) =>
        PageOrNull(page) is { } bytes && within < bytes.Length ? bytes.AsSpan(within, Math.Min(size, bytes.Length - within)) : default;

    private void HoldZeros(int page)
    {
        ListPage(page);
        PagesHeld += _pages[page] is null ? 1 : 0;
        _pages[page] = ZeroPage;
        _owned![page] = false;
    }

    private void ListPage(int page)
    {
        OwnPages();
        while (_pages.Count <= page)
        {
            _pages.Add(null);
            _owned!.Add(true);
        }
    }

    /// <summary>Returns an array of the page that may be written up to <paramref name="end"/>.</summary>
    private byte[] HoldPage(int page, int end)
    {
        ListPage(page);
        byte[]? held = _pages[page];
        if (held is not null && held.Length >= end && _owned![page])
        {
            return held;
        }

        int needed = Math.Max(end, held?.Length ?? 0);
        var own = new byte[needed <= ArrayBytesMin ? ArrayBytesMin : needed <= 4 * ArrayBytesMin ? 4 * ArrayBytesMin : PageBytes];
        held?.CopyTo(own, 0);
        PagesHeld += held is null ? 1 : 0;
        _pages[page] = own;
        _owned![page] = true;
        return own;
    }

    // Takes a private copy of the page list. The pages stay shared, and each is copied on its first write.
    private void OwnPages()
    {
        if (_owned is null)
        {
            _pages = [.. _pages];
            _owned = new List<bool>(_pages.Count);
            CollectionsMarshal.SetCount(_owned, _pages.Count);
            CollectionsMarshal.AsSpan(_owned).Clear();
        }
    }
}
