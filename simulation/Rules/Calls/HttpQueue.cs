using System.Collections.Concurrent;
using System.Text.RegularExpressions;

namespace SimGraph.Rules.Calls;

/// <summary>
/// A queue or a topic that receives its messages over HTTP, and delivers them at least once. Its SDK sends a message again if the answer
/// is lost, and cannot add an idempotency key. That copy is no bug, because every consumer must expect copies anyway.
/// </summary>
/// <remarks>
/// Each is recognized by what its protocol prescribes, so a route of the user that is named <c>/messages</c> is none. All patterns are
/// searched in the text of a request: its first line, its headers and its body.
/// </remarks>
/// <param name="Marks">The patterns that every call of the protocol has.</param>
/// <param name="Sending">The pattern of a call that sends messages.</param>
internal sealed record HttpQueue(string[] Marks, string Sending)
{
    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant;
    private const string Messages = @"^POST \S*/messages[? ]";
    private const string Field = "[\n&]";
    private const string AmazonChore = "(?:Get|List|Receive|CreateQueue|CreateTopic|DeleteMessage|ChangeMessageVisibility)";

    private static readonly HttpQueue[] All =
    [
        // Azure Storage queues.
        new([@"\nx-ms-version:", "<QueueMessage"], Messages),

        // Azure Service Bus and Event Hubs. A notification hub has the same protocol, but its copies reach a person.
        new([@"\n(?:BrokerProperties:|Authorization: *SharedAccessSignature |Host: *[\w-]+\.servicebus\.)"], Messages)
        {
            LookAlike = @"\nServiceBusNotification-",
            Identifier = @"\nBrokerProperties:[^\n]*""MessageId"" *: *""([^""]+)",
        },

        // Azure Event Grid.
        new([@"\n(?:aeg-sas-\w+:|Host: *[\w.-]+\.eventgrid\.)"], @"^POST \S*(?:/api/events|:publish)[? ]"),

        // Amazon SQS, with JSON and with forms.
        new([@"\nX-Amz-Target: *AmazonSQS\."], @"\nX-Amz-Target: *AmazonSQS\.SendMessage")
        {
            Receiver = @"""QueueUrl"" *: *""([^""]+)",
            Identifier = @"""MessageDeduplicationId"" *: *""([^""]+)",
            Chore = $@"\nX-Amz-Target: *AmazonSQS\.{AmazonChore}",
        },
        new([$"{Field}Version=2012-11-05"], $"{Field}Action=SendMessage")
        {
            Receiver = $"{Field}QueueUrl=([^&]+)",
            Identifier = "[\n&.]MessageDeduplicationId=([^&]+)",
            Chore = $"{Field}Action={AmazonChore}",
        },

        // Amazon SNS. A message to a telephone or a device reaches a person.
        new([$"{Field}Version=2010-03-31"], $"{Field}Action=Publish")
        {
            LookAlike = $"{Field}(?:PhoneNumber|TargetArn)=",
            Receiver = $"{Field}TopicArn=([^&]+)",
            Identifier = "[\n&.]MessageDeduplicationId=([^&]+)",
            Chore = $"{Field}Action={AmazonChore}",
        },

        // Amazon EventBridge and Kinesis.
        new([], @"\nX-Amz-Target: *(?:AWSEvents\.PutEvents|Kinesis_20131202\.PutRecord)")
        {
            Receiver = @"""(?:EventBusName|StreamName)"" *: *""([^""]+)",
        },

        // Google Pub/Sub.
        new([@"^POST /v1/projects/[^/\s]+/(?:topics|subscriptions)/"], @"^\S+ \S+:publish[? ]")
        {
            Chore = @"^\S+ \S+:(?:pull|acknowledge|modifyAckDeadline)[? ]",
        },

        // The sidecar of Dapr.
        new([], @"^POST /v1\.0(?:-alpha1)?/publish/[^/\s]+/"),
    ];

    // The cache of the class Regex is too small for the table.
    private static readonly ConcurrentDictionary<string, Regex> Patterns = new(StringComparer.Ordinal);

    /// <summary>The pattern of a call that looks the same, but goes to no queue.</summary>
    private string? LookAlike { get; init; }

    /// <summary>Captures the name of the queue, if the path does not have it.</summary>
    private string? Receiver { get; init; }

    /// <summary>Captures the identifier of each message, by which the queue or its consumers recognize a copy.</summary>
    private string? Identifier { get; init; }

    /// <summary>The pattern of a POST that finds or creates the queue, or receives or acknowledges messages.</summary>
    private string? Chore { get; init; }

    /// <summary>Returns the queue whose protocol a request has; null if there is none.</summary>
    public static HttpQueue? Of(string request) => Array.Find(All, queue => queue.Recognizes(request));

    /// <summary>Whether a request of this protocol sends messages. Otherwise it only manages the queue or receives from it.</summary>
    public bool Sends(string request) => Has(request, Sending);

    public string? ReceiverIn(string request) => Captures(request, Receiver).Select(Uri.UnescapeDataString).FirstOrDefault();

    /// <summary>Returns the identifiers of all messages of a call; null if they have none.</summary>
    public string? IdentifierIn(string request) => Captures(request, Identifier).ToArray() is [_, ..] all ? string.Join(' ', all) : null;

    private static Regex RegexOf(string pattern) => Patterns.GetOrAdd(pattern, static text => new Regex(text, Options));

    private static bool Has(string request, string? pattern) => pattern is not null && RegexOf(pattern).IsMatch(request);

    private static IEnumerable<string> Captures(string request, string? pattern) =>
        pattern is null ? [] : RegexOf(pattern).Matches(request).Select(static match => match.Groups[1].Value);

    private bool Recognizes(string request)
    {
        if (!Array.TrueForAll(Marks, mark => Has(request, mark)) || Has(request, LookAlike))
        {
            return false;
        }

        return Sends(request) || Has(request, Chore);
    }
}
