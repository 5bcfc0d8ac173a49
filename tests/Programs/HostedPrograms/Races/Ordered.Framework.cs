using System.Buffers.Binary;
using System.Collections;
using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Collections.ObjectModel;
using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Data;
using System.Globalization;
using System.IO.Pipelines;
using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.RegularExpressions;
using System.Threading.Tasks.Dataflow;
using System.Xml;
using System.Xml.Linq;
using System.Xml.Serialization;
using static SimGraph.HostedPrograms.Races.RaceTable;

namespace SimGraph.HostedPrograms.Races;

/// <summary>Programs that the framework synchronizes, and programs that give it separate parts of an array.</summary>
internal static partial class Ordered
{
    public static Task ConverterOfFramework(Cell _) =>
        Twice(() => TypeDescriptor.GetConverter(typeof(Parcel)).ConvertToString(new Parcel()));

    public static Task AttributeOfFramework(Cell _) => Twice(() =>
    {
        var parcel = new Parcel();
        Validator.ValidateObject(parcel, new ValidationContext(parcel), validateAllProperties: true);
    });

    public static Task ConverterOfSerializer(Cell _)
    {
        var options = new JsonSerializerOptions();
        return Twice(() => JsonSerializer.Serialize(new Parcel(), options));
    }

    public static Task CachesOfXmlSerializer(Cell _)
    {
        var serializer = new XmlSerializer(typeof(List<int>));
        return Twice(() =>
        {
            using var text = new StringWriter(CultureInfo.InvariantCulture);
            serializer.Serialize(text, new List<int> { 1 });
            using var reader = XmlReader.Create(new StringReader(text.ToString()));
            serializer.Deserialize(reader);
        });
    }

    public static Task SynchronizedQueue(Cell _)
    {
        Queue queue = Queue.Synchronized(new Queue());
        return Apart(() => queue.Enqueue(new Cell { Value = 1 }), () => (queue.Count > 0 ? (Cell)queue.Dequeue()! : new Cell()).Value++);
    }

    public static Task ReaderOfHashtable(Cell cell)
    {
        Hashtable table = [];
        return Apart(() => table[1] = new Cell { Value = 1 }, () => cell.Value = table.ContainsKey(1) ? ((Cell)table[1]!).Value : 0);
    }

    public static async Task SynchronizedWriterOfProgram(Cell cell)
    {
        await using var counter = new CountingWriter(cell);
        await using var writer = TextWriter.Synchronized(counter);
        await Twice(() => writer.Write('a'));
    }

    public static Task SubclassWithLock(Cell _)
    {
        LockedNumbers numbers = [];
        return Twice(() => numbers.Append());
    }

    public static async Task ThreadSafeObjects(Cell _)
    {
        using var client = new HttpClient(new OkHandler()) { DefaultRequestHeaders = { { "X-Shop", "tea" } } };
        var cookies = new CookieContainer();
        var regex = new Regex("[0-9]+", RegexOptions.None, Timeout.InfiniteTimeSpan);
        var address = new Uri("http://localhost/a?b");
        ConcurrentBag<int> bag = [];
        ICollection<KeyValuePair<int, int>> map = new ConcurrentDictionary<int, int>();
        ImmutableList<int> immutable = [1];
        var block = new BufferBlock<int>();
        await Task.WhenAll(Task.Run(() => UseAsync(1)), Task.Run(() => UseAsync(2)));

        async Task UseAsync(int number)
        {
            cookies.Add(new Cookie($"cookie{number}", regex.Match(address.Query).Value, "/", address.Host));
            bag.Add(immutable.Add(number).Count);
            map.Add(new(number, number));
            block.Post(number);
            (await client.GetAsync(address)).Dispose();
        }
    }

    public static Task ReadersOfUnsafeObjects(Cell cell)
    {
        var root = XElement.Parse("<a b='1'><c>text</c></a>");
        SortedDictionary<int, int> map = new() { [1] = 1 };
        ObservableCollection<int> items = [1];
        ILookup<int, int> groups = items.ToLookup(static item => item);
        var dates = new DateTimeFormatInfo();
        return Twice(() => cell.IsReady = string.Join(
            ' ', root.Element("c")!.Value, root.ToString(), map.Values.Sum(), map[1], items.IndexOf(1), groups.Contains(1),
            dates.GetAllDateTimePatterns()).Length > 0);
    }

    public static async Task CopiesOfOneTable(Cell _)
    {
        using var table = new DataTable { Columns = { "name" } };
        table.Rows.Add("ada");
        await Twice(() => table.Copy().Dispose());
    }

    public static Task BothEndsOfPipe(Cell _)
    {
        var pipe = new Pipe();
        return Task.WhenAll(Task.Run(WriteAsync), Task.Run(() => pipe.Reader.CopyToAsync(Stream.Null)));

        async Task WriteAsync()
        {
            pipe.Writer.GetSpan(1).Fill(1);
            pipe.Writer.Advance(1);
            await pipe.Writer.FlushAsync();
            await pipe.Writer.CompleteAsync();
        }
    }

    public static async Task SocketInsideAClient(Cell _)
    {
        using var client = new UdpClient(new IPEndPoint(IPAddress.Loopback, 0));
        var self = (IPEndPoint)client.Client.LocalEndPoint!;
        await Task.WhenAll(Task.Run(client.ReceiveAsync), Twice(() => client.Send([1], self)));
    }

    public static Task ElementsOfCollection(Cell _)
    {
        Collection<int> items = [0, 0];
        return Both(() => items[0] = 1, () => items[1] = 1);
    }

    public static Task HalvesOfArray(Cell _)
    {
        int[] whole = new int[4];
        int[] source = [1, 2];
        return Both(() => Array.Copy(source, 0, whole, 0, 2), () => source.CopyTo(whole, 2));
    }

    public static Task SpansToTheEnd(Cell _)
    {
        byte[] bytes = new byte[16];
        return Both(() => Use(0), () => Use(8));

        void Use(int start)
        {
            BinaryPrimitives.WriteInt32BigEndian(bytes.AsSpan(start), -1);
            Encoding.ASCII.GetBytes("four", bytes.AsSpan(start + 4));
            bytes[start] = (byte)(BinaryPrimitives.ReadInt32BigEndian(bytes.AsSpan(start)) + BitConverter.ToInt32(bytes, start));
        }
    }

    public static Task DestinationsToTheEnd(Cell _)
    {
        int[] whole = new int[5];
        List<int> list = [1, 2];
        Memory<int> memory = new[] { 3, 4 };
        return Both(
            () =>
            {
                list.CopyTo(whole);
                memory.CopyTo(whole.AsMemory(2));
            },
            () => whole[4] = 5);
    }

    public static Task SearchedBackwards(Cell cell)
    {
        int[] numbers = new int[4];
        return Both(() => numbers[2] = 1, () => cell.Value = Array.LastIndexOf(numbers, 7, startIndex: 1, count: 2));
    }

    public static Task QueriesThatSkipTheFirstElement(Cell cell)
    {
        IEnumerable<int> numbers = Hide(new int[4]);
        return Both(() => ((int[])numbers)[0] = 1, () => cell.Value = numbers.Count() + numbers.Last() + numbers.ElementAt(2));

        static IEnumerable<int> Hide(IEnumerable<int> sequence) => sequence;
    }

    [TypeConverter(typeof(ParcelPrinter))]
    private sealed class Parcel
    {
        [Digits(Count = 4), JsonConverter(typeof(PrefixConverter))]
        public string Postcode { get; } = "8001";
    }

    private sealed class ParcelPrinter : TypeConverter
    {
        public string Text { get; set; } = "parcel";

        public override object ConvertTo(ITypeDescriptorContext? context, CultureInfo? culture, object? value, Type destinationType) =>
            Text;
    }

    private sealed class DigitsAttribute : ValidationAttribute
    {
        public int Count { get; set; }

        public override bool IsValid(object? value) => ((string)value!).Length == Count;
    }

    private sealed class PrefixConverter : JsonConverter<string>
    {
        public string Prefix { get; set; } = "CH-";

        public override string? Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) => reader.GetString();

        public override void Write(Utf8JsonWriter writer, string value, JsonSerializerOptions options) =>
            writer.WriteStringValue(Prefix + value);
    }

    private sealed class CountingWriter(Cell cell) : TextWriter(CultureInfo.InvariantCulture)
    {
        public override Encoding Encoding => Encoding.ASCII;

        public override void Write(char value) => cell.Value++;
    }

    private sealed class LockedNumbers : ArrayList
    {
        private readonly Lock _gate = new();

        public int Append() => Add(1);

        public override int Add(object? value)
        {
            lock (_gate)
            {
                return base.Add(value);
            }
        }
    }
}
