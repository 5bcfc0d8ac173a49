// A database that exists only in the real file system is copied to the machine's disk when SQLite first opens it, together with its log or
// journal. From then on, SQLite must not see the real files: it would replay the old log after it has deleted its copy.

using System.Runtime.CompilerServices;
using System.Text;
using SimGraph.Hosting.Libc;
using SimGraph.Hosting.Linux;
using SimGraph.Hosting.Linux.Files;
using SimGraph.Hosting.Systems;
using SimGraph.Simulation.Disk;

namespace SimGraph.Hosting;

internal static unsafe partial class SystemCalls
{
    /// <summary>Gives each machine its own copy of the real databases that it opens.</summary>
    private static class SqliteFiles
    {
        private const long CopyBytesMax = 256 << 20;
        private const string Index = "-shm";

        private static readonly string[] Suffixes = ["-wal", "-journal", Index];

        // The databases that have been copied to each disk. One that the program has deleted since then stays deleted.
        private static readonly ConditionalWeakTable<DiskImage, HashSet<string>> Copied = [];

        private static DiskImage Image => Caller!.Machine.Disk.Image;

        /// <summary>Calls a function whose first argument is a path.</summary>
        public static long Call(NativeFunction function, NativeArguments a, bool opens, ref bool real)
        {
            string path = a.Text(0);
            string suffix = Array.Find(Suffixes, one => path.EndsWith(one, StringComparison.Ordinal)) ?? string.Empty;

            // A database next to the program also appears in the working folder. Its log must be the same for both paths.
            path = Caller!.Statics.Content?.Map(path[..^suffix.Length]) is { } database ? database + suffix : path;
            if (MachineFiles.Resolve(Caller.Machine, path, followsLast: true, out string place) == 0 && IsOnlyReal(place))
            {
                bool isHidden = suffix.Length > 0 || Copied.GetOrCreateValue(Image).Contains(place);
                if (isHidden && !(opens && (a.Int(1) & LibcFiles.Create) != 0))
                {
                    return Fail(ErrorNumber.NoSuchFile);
                }

                if (isHidden)
                {
                    Image.Preload(place, []);
                }
                else if (opens)
                {
                    Copy(place);
                }
            }

            fixed (byte* text = Encoding.UTF8.GetBytes($"{path}\0"))
            {
                long* values = stackalloc[] { (long)text, a[1], a[2], 0, 0, 0 };
                long result = function.Handler(new NativeArguments(values), ref real);
                result = real ? CallRealLibrary(function, new NativeArguments(values)) : result;
                real = false;
                return result;
            }
        }

        private static bool IsOnlyReal(string place) => !MachineFiles.Exists(Caller!.Machine, place) && place != "dev/null"
            && Unsimulated(() => System.IO.File.Exists(MachineFiles.Decode($"/{place}")));

        // Takes no time and suffers no faults, as if the files had always been on the disk. SQLite rebuilds the index of a log.
        private static void Copy(string database)
        {
            Copied.GetOrCreateValue(Image).Add(database);
            foreach (string place in Suffixes.Except([Index]).Select(suffix => database + suffix).Prepend(database).Where(IsOnlyReal))
            {
                var file = new FileInfo(MachineFiles.Decode($"/{place}"));
                if (Unsimulated(() => file.Length) > CopyBytesMax)
                {
                    EndAsUnsupported("open", $" for /{place}, a real database file of more than {CopyBytesMax >> 20} MiB");
                }

                Image.Preload(place, Unsimulated(() => file.Length > 0 ? System.IO.File.ReadAllBytes(file.FullName) : []));
            }
        }
    }
}
