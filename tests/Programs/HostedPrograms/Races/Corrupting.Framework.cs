using System.Collections;
using System.Collections.ObjectModel;
using System.Collections.Specialized;
using System.ComponentModel;
using System.Data;
using System.Security.Claims;
using System.Security.Cryptography;
using System.Text.Json.Nodes;
using System.Xml.Linq;
using static SimGraph.HostedPrograms.Races.RaceTable;

namespace SimGraph.HostedPrograms.Races;

/// <summary>Programs that share an object whose state is in a base class, or in an object inside it.</summary>
internal static partial class Corrupting
{
    public static Task SubclassOfList(Cell cell)
    {
        Cells cells = [];
        return Twice(() => cells.Add(cell));
    }

    public static Task KeyedCollection(Cell _)
    {
        KeyedCells cells = [];
        return Both(() => cells.Add(new Cell { Value = 1 }), () => cells.Add(new Cell { Value = 2 }));
    }

    public static Task PrivateFieldOfBaseClass(Cell _)
    {
        IList<int> items = Hide(new BindingList<int>());
        return Twice(() => items.Add(1));

        static IList<int> Hide(IList<int> list) => list;
    }

    public static Task WrapperAndItsList(Cell _)
    {
        List<int> items = [];
        var wrapper = new Collection<int>(items);
        return Both(() => wrapper.Add(1), () => items.Contains(1));
    }

    public static Task SpecializedCollection(Cell _)
    {
        NameValueCollection terms = [];
        return Twice(() => terms.Add("drink", "tea"));
    }

    public static Task TwoWritersOfHashtable(Cell _)
    {
        Hashtable table = [];
        return Twice(() => table[1] = 1);
    }

    public static Task ExtensionMethod(Cell _)
    {
        SortedList<int, int> map = [];
        return Twice(() => map.TryAdd(1, 1));
    }

    public static Task ListInsideAnObject(Cell _)
    {
        var identity = new ClaimsIdentity();
        return Both(() => identity.AddClaim(new Claim("role", "admin")), () => identity.HasClaim("role", "admin"));
    }

    public static Task DictionaryCreatedOnDemand(Cell _)
    {
        JsonObject json = [];
        return Twice(() => json["name"] = "ada");
    }

    public static Task ListCreatedOnDemand(Cell _)
    {
        OrderedDictionary map = [];
        return Both(() => map.Add(1, 1), () => map.Add(2, 2));
    }

    public static Task LinkedNodes(Cell _)
    {
        var root = new XElement("root");
        return Twice(() => root.Add(new XElement("child")));
    }

    public static async Task RowsOfTable(Cell _)
    {
        using var table = new DataTable { Columns = { "name" } };
        await Twice(() => table.Rows.Add("ada"));
    }

    public static async Task StreamInsideAWriter(Cell _)
    {
        using var stream = new MemoryStream();
        await using var writer = new BinaryWriter(stream);
        await Both(() => writer.Write(1), () => stream.ToArray());
    }

    public static async Task AsynchronousMethod(Cell _)
    {
        await using var writer = new StreamWriter(Stream.Null);
        await Task.WhenAll(Task.Run(() => writer.WriteLineAsync("a")), Task.Run(() => writer.WriteLineAsync("b")));
    }

    public static async Task Hash(Cell _)
    {
        using var hash = SHA256.Create();
        await Twice(() => hash.TransformBlock([1], 0, 1, outputBuffer: null, 0));
    }

    public static async Task HeadersDuringRequest(Cell _)
    {
        using var client = new HttpClient(new OkHandler()) { DefaultRequestHeaders = { { "X-Shop", "tea" } } };
        await Task.WhenAll(
            Task.Run(() => client.DefaultRequestHeaders.Add("X-User", "ada")), Task.Run(() => client.GetAsync(OkHandler.Address)));
    }

    private sealed class Cells : List<Cell>;

    private sealed class KeyedCells : KeyedCollection<int, Cell>
    {
        protected override int GetKeyForItem(Cell item) => item.Value;
    }
}
