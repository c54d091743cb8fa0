using System.Collections.Concurrent;
using NetworkBackend.Attention;

namespace NetworkBackend.Tests.Desk;

/// <summary>Keeps what it is given to send.</summary>
internal sealed class RecordingPost : IMailSender
{
    public ConcurrentQueue<MailMessage> Sent { get; } = new();

    /// <summary>The address of each attempt.</summary>
    public ConcurrentQueue<string> Tried { get; } = new();

    /// <summary>Addresses whose messages are refused, and what that means.</summary>
    public ConcurrentDictionary<string, MailFault> Refused { get; } = new();

    /// <summary>True while no connection succeeds.</summary>
    public bool IsDown { get; set; }

    public int Probes { get; private set; }

    public bool IsConfigured { get; init; } = true;

    public string SiteUrl => "https://network.example";

    public IMailConnection Connect() => new Connection(this);

    private sealed class Connection(RecordingPost post) : IMailConnection
    {
        public Task Probe(CancellationToken cancellation)
        {
            post.Probes++;
            ThrowIfDown();
            return Task.CompletedTask;
        }

        public Task Send(MailMessage message, CancellationToken cancellation)
        {
            ThrowIfDown();
            post.Tried.Enqueue(message.RecipientAddress);
            if (post.Refused.TryGetValue(message.RecipientAddress, out var fault))
            {
                throw new MailException(fault, "no");
            }

            post.Sent.Enqueue(message);
            return Task.CompletedTask;
        }

        public ValueTask DisposeAsync() => ValueTask.CompletedTask;

        private void ThrowIfDown()
        {
            if (post.IsDown)
            {
                throw new MailException(MailFault.Server, "down") { IsConnectionFailure = true };
            }
        }
    }
}
