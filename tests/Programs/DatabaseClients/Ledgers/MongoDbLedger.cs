using System.Globalization;
using System.Text;

namespace SimGraph.DatabaseClients.Ledgers;

/// <summary>Each entry is a document, to which the server gives a random id.</summary>
/// <param name="waitsForJournal">The write concern <c>j</c>.</param>
internal sealed class MongoDbLedger(bool waitsForJournal) : ILedger
{
    private const int MessageOperation = 2013;
    private const byte DoubleType = 1, TextType = 2, DocumentType = 3, ArrayType = 4, BooleanType = 8;
    private const string Prefix = "entry-";

    private readonly ServerConnection _connection = new();

    public Task OpenAsync(CancellationToken cancellation) => _connection.OpenAsync(27017, cancellation);

    public Task AddAsync(int entry, CancellationToken cancellation) => AskAsync(
        [
            .. Text("insert", "entries"),
            .. Field(ArrayType, "documents", Document(Field(DocumentType, "0", Document(Text("name", $"{Prefix}{entry}"))))),
            .. Field(DocumentType, "writeConcern", Document(Field(BooleanType, "j", BitConverter.GetBytes(waitsForJournal)))),
        ],
        cancellation);

    public async Task<int[]> ReadAsync(CancellationToken cancellation)
    {
        string answer = await AskAsync([.. Text("distinct", "entries"), .. Text("key", "name")], cancellation);
        return [.. answer.Split(Prefix).Skip(1).Select(static rest => int.Parse(rest.Split('\0')[0], CultureInfo.InvariantCulture))];
    }

    public void Dispose() => _connection.Dispose();

    private static byte[] Field(byte type, string name, byte[] value) => [type, .. Encoding.ASCII.GetBytes(name), 0, .. value];

    private static byte[] Text(string name, string value) =>
        Field(TextType, name, [.. BitConverter.GetBytes(value.Length + 1), .. Encoding.ASCII.GetBytes(value), 0]);

    private static byte[] Document(byte[] fields) => WithLength([.. fields, 0]);

    private static byte[] WithLength(byte[] content) => [.. BitConverter.GetBytes(sizeof(int) + content.Length), .. content];

    private async Task<string> AskAsync(byte[] fields, CancellationToken cancellation)
    {
        // The two ids, the flags and the kind of section are zero.
        byte[] head = [.. new byte[8], .. BitConverter.GetBytes(MessageOperation), .. new byte[5]];
        await _connection.SendAsync(WithLength([.. head, .. Document([.. fields, .. Text("$db", "ledger")])]), cancellation);
        int length = BitConverter.ToInt32(await _connection.ReceiveAsync(sizeof(int), cancellation));
        byte[] answer = await _connection.ReceiveAsync(length - sizeof(int), cancellation);
        string text = Encoding.ASCII.GetString(answer);

        // An answer with an error of the write or its concern is "ok" too.
        bool isOk = answer.AsSpan().IndexOf(Field(DoubleType, "ok", BitConverter.GetBytes(1.0))) >= 0;
        return isOk && !text.Contains("errmsg", StringComparison.Ordinal) ? text : throw new IOException(text);
    }
}
