using System.Text;
using SimGraph.Rules.Calls;
using SimGraph.Rules.Outcomes;
using Xunit;

namespace SimGraph.Tests.Rules.Calls;

public sealed class HttpQueueTests
{
    private const string Sqs = "X-Amz-Target: AmazonSQS.";
    private const string Form = "Content-Type: application/x-www-form-urlencoded";

    [Theory]
    [InlineData("/account/jobs/messages?sig=1", "x-ms-version: 2025-11-05", "<QueueMessage>TEXT</QueueMessage>", "/account/jobs/messages")]
    [InlineData("/jobs/messages", "Authorization: SharedAccessSignature sr=a", "TEXT", "/jobs/messages")]
    [InlineData("/api/events?api-version=2018-01-01", "aeg-sas-key: a", "[TEXT]", "/api/events")]
    [InlineData("/", $"{Sqs}SendMessage", """{"MessageBody":"TEXT","QueueUrl":"http://sqs/1/jobs"}""", "http://sqs/1/jobs")]
    [InlineData("/1/jobs", Form, "Action=SendMessageBatch&Version=2012-11-05&Entry.1.MessageBody=TEXT", "/1/jobs")]
    [InlineData("/", Form, "Action=Publish&Message=TEXT&TopicArn=arn%3Anews&Version=2010-03-31", "arn:news")]
    [InlineData("/", "X-Amz-Target: AWSEvents.PutEvents", """{"Entries":[{"Detail":"TEXT","EventBusName":"shop"}]}""", "shop")]
    [InlineData("/v1/projects/p/topics/t:publish", "Accept: */*", "TEXT", "/v1/projects/p/topics/t:publish")]
    [InlineData("/v1.0/publish/bus/orders", "Accept: */*", "TEXT", "/v1.0/publish/bus/orders")]
    public void Only_the_same_message_of_the_same_request_is_a_copy(string target, string header, string body, string queue)
    {
        ObservedCall call = Post(target, header, body);

        Assert.Equal((true, queue), (call.IsMessage(), call.Address));
        Assert.NotNull(call.Effect);
        Assert.NotNull(call.KeyOfCopies());
        Assert.Equal(call.KeyOfCopies(), Post(target, $"x-attempt: 2\r\n{header}", body).KeyOfCopies());
        Assert.NotEqual(call.KeyOfCopies(), Post(target, header, body.Replace("TEXT", "other", StringComparison.Ordinal)).KeyOfCopies());
        Assert.NotEqual(call.KeyOfCopies(), (call with { Owner = CallOwners.Other }).KeyOfCopies());
    }

    [Theory]
    [InlineData("/jobs/messages", """BrokerProperties: {"MessageId":"ID"}""", "a")]
    [InlineData("/", $"{Sqs}SendMessage", """{"MessageDeduplicationId":"ID","QueueUrl":"q"}""")]
    [InlineData("/", Form, "Action=Publish&MessageDeduplicationId=ID&TopicArn=t&Version=2010-03-31")]
    public void A_message_with_an_identifier_has_copies_in_other_requests(string target, string header, string body)
    {
        Assert.Equal(Send("1").KeyOfCopies(), (Send("1") with { Owner = CallOwners.Other }).KeyOfCopies());
        Assert.NotEqual(Send("1").KeyOfCopies(), Send("2").KeyOfCopies());

        ObservedCall Send(string id) => Post(
            target, header.Replace("\"ID\"", $"\"{id}\"", StringComparison.Ordinal), body.Replace("ID", id, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("/chats/7/messages", "Authorization: Bearer a", "hello")]
    [InlineData("/api/events", "Accept: */*", "[]")]
    [InlineData("/articles/7:publish", "Accept: */*", "{}")]
    [InlineData("/", Form, "Action=Publish&Version=2")]
    [InlineData("/", Form, "Action=Publish&Message=a&PhoneNumber=1&Version=2010-03-31")]
    [InlineData("/hub/messages", "Authorization: SharedAccessSignature sr=a\r\nServiceBusNotification-Format: apple", "{}")]
    public void Each_repetition_of_a_call_that_only_looks_similar_counts(string target, string header, string body)
    {
        ObservedCall call = Post(target, header, body);

        Assert.Equal((call.Name, null), (call.Effect, call.KeyOfCopies()));
    }

    [Theory]
    [InlineData("/", $"{Sqs}GetQueueUrl", "{}")]
    [InlineData("/", $"{Sqs}DeleteMessage", "{}")]
    [InlineData("/", Form, "Action=ListTopics&Version=2010-03-31")]
    [InlineData("/v1/projects/p/subscriptions/s:pull", "Accept: */*", "{}")]
    public void Finding_a_queue_and_receiving_from_it_are_no_effects(string target, string header, string body) =>
        Assert.Null(Post(target, header, body).Effect);

    private static ObservedCall Post(string target, string header, string body)
    {
        byte[] request = Encoding.UTF8.GetBytes($"POST {target} HTTP/1.1\r\n{header}\r\nContent-Length: {body.Length}\r\n\r\n{body}");
        ObservedCall call = new HttpConversation().Describe(request, "HTTP/1.1 201 Created\r\nContent-Length: 0\r\n\r\n"u8)!;
        return call with { Owner = CallOwners.Request };
    }
}
