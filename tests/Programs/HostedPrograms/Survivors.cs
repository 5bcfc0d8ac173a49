using System.Buffers;
using System.Linq.Expressions;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.RegularExpressions;
using SimGraph.HostedLibrary;

namespace SimGraph.HostedPrograms;

/// <summary>Prints values that could depend on what the operating system process did before, and changes that state.</summary>
internal static class Survivors
{
    private const string Literal = "a literal that all processes share";

    public static async Task<int> PrintAsync()
    {
        await PrintIdsAsync();
        PrintHashCodes();
        HashTables.Print();
        PrintInitializers();
        IndirectStatics.Print();
        PrintFrames();
        Garbage.Print();
        Console.WriteLine("before the plugin");
        UsePlugin();

        byte[] rented = ArrayPool<byte>.Shared.Rent(100_000);
        Console.WriteLine($"rented: {rented.Length} {rented[^1]} {GC.AllocateUninitializedArray<byte>(100_000).Max()}");
        rented.AsSpan().Fill(1);
        ArrayPool<byte>.Shared.Return(rented);

        NativeLibrary.SetDllImportResolver(typeof(Survivors).Assembly, static (_, _, _) => 0);
        Console.WriteLine($"encodings: {Encoding.GetEncodings().Any(static encoding => encoding.CodePage == 1252)}");
        Encoding.RegisterProvider(CodePagesEncodingProvider.Instance);

        // The cache of regular expressions creates a Random when it is first used.
        Console.WriteLine($"after a match: {Regex.IsMatch(Literal, Literal[..3])} {Guid.NewGuid()}");
        Console.WriteLine($"converter: {JsonSerializer.Serialize(new Numbered())}");
        BlockInCatch();

        // The process ends while it holds these locks.
        Console.WriteLine($"locks: {Monitor.TryEnter(typeof(Survivors))} {Monitor.TryEnter(Literal)} {Monitor.IsEntered(Literal)}");
        return 0;
    }

    /// <summary>The runtime's intern pool cannot be reset.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    public static int PrintInterned()
    {
        if (Statics.Intern() == 0)
        {
            Console.WriteLine("first time");
        }
        else
        {
            PrintRepeated();
        }

        return 0;
    }

    private static void PrintRepeated() => Console.WriteLine("seen before");

    private static async Task PrintIdsAsync()
    {
        int main = Environment.CurrentManagedThreadId, inside = 0;
        var thread = new Thread(() => inside = Environment.CurrentManagedThreadId);
        thread.Start();
        thread.Join();
        Task<int> pooled = Task.Run(static () => Environment.CurrentManagedThreadId);
        Console.WriteLine($"threads: {main} {thread.ManagedThreadId} {inside}");
        Console.WriteLine($"task: {pooled.Id}");
        Console.WriteLine($"worker: {await pooled}");
    }

    private static void PrintHashCodes()
    {
        Action lambda = static () => { };
        object[] lasting =
        [
            typeof(Survivors), typeof(List<int>), typeof(Survivors).Assembly, typeof(Survivors).GetMethod(nameof(PrintAsync))!, lambda,
            EqualityComparer<int>.Default,
        ];
        IEnumerable<int> codes = lasting.Select(static one => one.GetHashCode()).Append(RuntimeHelpers.GetHashCode(Literal));
        Console.WriteLine($"lasting: {string.Join(' ', codes)}");
        Console.WriteLine($"objects: {new object().GetHashCode()} {new Broken.Instance().GetHashCode()}");
        Console.WriteLine($"seeded struct: {new Point(1, 2).GetHashCode()}");
    }

    private static void PrintInitializers()
    {
        RuntimeHelpers.RunClassConstructor(typeof(Announced).TypeHandle);
        FieldInfo generated = typeof(Named<long>).GetField(nameof(Named<>.Name))!;
        Console.WriteLine($"reflection: {typeof(Named<int>).GetField(nameof(Named<>.Name))!.GetValue(null)}");
        Console.WriteLine($"generated: {Expression.Lambda<Func<string>>(Expression.Field(null, generated)).Compile()()}");
        for (int i = 0; i < 2; i++)
        {
            try
            {
                Console.WriteLine(Broken.Value);
            }
            catch (TypeInitializationException exception)
            {
                Console.WriteLine($"broken: {exception.TypeName} {exception.InnerException!.Message}");
            }
        }
    }

    // The C library does not keep a stack of this size for the next thread.
    private static void BlockInCatch()
    {
        using var blocked = new ManualResetEventSlim();
        new Thread(Block, maxStackSize: 64 << 20) { IsBackground = true }.Start();
        blocked.Wait();

        void Block()
        {
            try
            {
                throw new InvalidOperationException("on purpose");
            }
            catch (InvalidOperationException)
            {
                blocked.Set();
                Thread.Sleep(Timeout.Infinite);
            }
        }
    }

    private static void PrintFrames()
    {
        try
        {
            Expression<Func<int>> compiled = () => Enumerable.Empty<int>().First() + 1;
            _ = compiled.Compile()();
        }
        catch (InvalidOperationException exception)
        {
            string[] methods = [nameof(Enumerable.First), "lambda_method", nameof(PrintFrames)];
            Console.WriteLine($"frames: {string.Join(' ', methods.Where(exception.StackTrace!.Contains))}");
        }
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static void UsePlugin()
    {
        Console.WriteLine("using the plugin");
        Console.WriteLine($"registrations: {Plugin.Registrations}");
    }

    [JsonConverter(typeof(Numbering))]
    private sealed class Numbered;

    // The JSON library keeps one instance of a converter.
    private sealed class Numbering : JsonConverter<Numbered>
    {
        private int _written;

        public override Numbered Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) => new();

        public override void Write(Utf8JsonWriter writer, Numbered value, JsonSerializerOptions options) =>
            writer.WriteNumberValue(++_written);
    }

    private struct Point(int x, int y)
    {
        public int X = x;
        public int Y = y;
    }

    private static class Announced
    {
        static Announced() => Console.WriteLine("class constructor");
    }

    private static class Named<T>
    {
        public static readonly string Name = typeof(T).Name;
    }

    private static class Broken
    {
        public static readonly int Value = Fail();

        private static int Fail()
        {
            Console.WriteLine("failing");
            throw new InvalidOperationException("on purpose");
        }

        public sealed class Instance;
    }
}
